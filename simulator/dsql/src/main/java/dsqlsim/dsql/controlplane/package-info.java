/**
 * Each region's control plane evicts and readmits regions, drains degraded nodes and zones, and carries out storage splits. Start at
 * {@code ControlPlane} for the loss of a region, or {@code HealthMonitor} for a gray failure.
 *
 * <ul>
 *   <li><b>Eviction.</b> {@code ControlPlane} detects failures, and runs each {@code MembershipVote}. {@code Peers} is its view of the
 *       other regions. {@code OpenProposal} keeps three peers from evicting two. {@code MembershipReports} informs observers.
 *   <li><b>Return.</b> {@code Readmission} decides when a region is a member again, after its {@code Probation}. {@code LeaderFailback}
 *       returns leadership to it.
 *   <li><b>Diagnosis.</b> {@code HealthMonitor} wakes when a node complains. Its {@code Survey} collects {@code Observations}, and a
 *       {@code HealthDiagnosis} names each suspected {@code ClusterPart}. {@code HealthRules} holds the parameters. {@code ServiceMeter}
 *       counts unserved transactions, without which a bad network evicts no region.
 *   <li><b>Draining.</b> A {@code Suspicion} adds up the evidence, and {@code TakeoverCheck} checks that the rest of the cluster can do the
 *       work. {@code Drains} lists the drained parts for endpoints, hosts and journals. {@code Probation} delays their return.
 *   <li><b>Storage splits.</b> {@code StorageCoordinator} has new replicas restored, publishes the map, and narrows the old owners.
 * </ul>
 *
 * <h2>Receives</h2>
 *
 * <ul>
 *   <li>From other control planes: {@code Heartbeat}, {@code Proposal}, {@code PassedOver} and {@code Decision}.
 *   <li>From query processors, endpoints and leaders: {@code Complaint}.
 *   <li>From query processors and storage: {@code MapLearned}.
 *   <li>From storage: {@code RestoreProgress}.
 *   <li>From the previous node of its route: {@code HealthProbe}.
 * </ul>
 *
 * <h2>Sends</h2>
 *
 * <ul>
 *   <li>To other control planes: {@code Heartbeat}, {@code Proposal}, {@code PassedOver} and {@code Decision}.
 *   <li>To its region's journal replicas, adjudicators and storage replicas: {@code MembershipNews}.
 *   <li>To the endpoint, query processors, journal replicas and standbys: {@code DrainNews}.
 *   <li>To query processors: {@code ServeNews} and {@code MapNews}.
 *   <li>To adjudicators: {@code HandOver}.
 *   <li>To storage: {@code RestoreRows} and {@code MapNews}.
 *   <li>Along a route of nodes that ends where it began: {@code HealthProbe}.
 * </ul>
 *
 * <p>This package declares {@code MembershipMessages} and {@code HealthMessages}.
 */
package dsqlsim.dsql.controlplane;
