using Coordination.Interop.Tests;
using Coordination.Interop.Tests.Ensembles;
using Coordination.Interop.Tests.Replicas;
using Xunit.MicrosoftTestingPlatform;

// A test may need a process that it can freeze, or one on another host. This program is such a process when it is told
// so, and else runs the tests.
return args switch
{
    [HolderProcess.Command, string servers, string path] => await HolderProcess.RunAsync(servers, path),
    [TrialProcess.Command, string lab, string folder] => await TrialProcess.RunAsync(lab, folder),
    _ => await TestPlatformTestFramework.RunAsync(args, SelfRegisteredExtensions.AddSelfRegisteredExtensions),
};
