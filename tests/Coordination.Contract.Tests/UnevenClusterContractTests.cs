using Coordination.Contract.Tests.Hosts;

namespace Coordination.Contract.Tests;

public sealed class UnevenClusterContractTests : ContractTests<AboveUnevenCluster>;
