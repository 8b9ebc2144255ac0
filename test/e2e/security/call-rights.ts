/**
 * Lists the callers that each call allows, if the call names the log `payroll` wherever it can:
 *
 * - `limited` is an administrator of another log, by its entry in the access file;
 * - `narrowed` is the same, by a claim in its token;
 * - `keyed` may read one key of that log.
 */

/** The names of calls, by the callers that they admit. */
export type Decisions = Readonly<Record<string, string>>;

export const restRights: Decisions = {
  keyed: "read readInLog readLowerCase showLog showKeyHistory",
  limited: "membershipEvents metrics",
  "limited narrowed": `
    clusterStatus listAllCursors listAllQueues listGroups listLogs listTopics showAnyRights
    showGroup`,
  "limited narrowed keyed": "dashboard dashboardFile live openApi ready",
  nobody: `
    explainCluster
    acceptDamage addMember append appendInLog appendLowerCase appendOutcome appendOutcomeInLog
    appendOutcomeLowerCase changeMember claimCursor compactLog dashboardAppend decideOutcome
    decideOutcomeInLog decideOutcomeLowerCase deleteCursor deleteLog deleteQueue deleteSchedule
    dropActiveJobs dropDeadJobs dropDelayedJobs dropJobs dropWaitingJobs erase listActiveJobs
    listCursors listDeadJobs listDelayedJobs listErasures listQueues listSchedules
    listWaitingJobs putCursor putLog putQueue putSchedule releaseCursor removeMember resetGroup
    retryDeadJobs runDelayedJobs settleJobs showCursor showJob showQueue showRights showTopic
    takeJobs takeTicket transferLeader appendAtomic appendSeries showKeyedJob listFinishedJobs
    checkJobOptions findJobResult showJobHistory runSchedule listKeys shareCursor listUnfinishedJobs
    trimLog rewindQueue listBlockedJobs dropBlockedJobs`,
};

export const grpcRights: Decisions = {
  "limited narrowed": `
    GetGroup GetServers GetStatus Identify ListAllCursors ListLogs ListTopics`,
  nobody: `
    Explain
    AcceptDamage AddMember Backup ChangeCursor ChangeJobs ChangeTopic CompactLog CompareState
    Consume ConsumeBatches ConsumeStream CreateTopic DeleteLog DeleteQueue DeleteSchedule
    DemoteMember Erase ErasePrefix Exchange FetchSnapshot Form GetBucketReport GetCursor GetJob
    GetLog
    GetOutcome GetQueue GetTopic GetWipeState GrowTopic Join Leave ListCursors ListErasures
    ListGroups ListJobs ListQueues ListSchedules Produce ProduceBatch ProduceStream
    PromoteMember PutLog PutQueue PutSchedule ReadSegment RemoveMember ResetGroup RunBucketTask
    SettleJobs TakeJobs TakeTicket TransferLeader TrimPartition ProduceAtomic ProduceSeries
    ProduceAtomics GetKeyedJob ListFinishedJobs CheckJobOptions FindJobResult ReadKey Calls
    GetAccessDigest GetJobHistory RunSchedule ListKeys GetKeyHistory ShareCursor RewindQueue
    TrimLog`,
};

/** SyncGroup, Heartbeat and LeaveGroup need a member's random id, which such a caller can't see. */
export const kafkaRights: Decisions = {
  limited: `
    ApiVersions SaslHandshake SaslAuthenticate InitProducerId FindCoordinator ListGroups
    DescribeCluster DescribeLogDirs DescribeAcls CreateAcls DeleteAcls ElectLeaders
    AlterPartitionReassignments ListPartitionReassignments DescribeClientQuotas
    AlterClientQuotas DescribeUserScramCredentials AlterUserScramCredentials
    SyncGroup Heartbeat LeaveGroup ConsumerGroupHeartbeat`,
  nobody: `
    Produce Fetch ListOffsets OffsetForLeaderEpoch Metadata CreateTopics CreatePartitions
    DeleteTopics DeleteRecords DescribeConfigs AlterConfigs IncrementalAlterConfigs OffsetCommit
    OffsetFetch OffsetDelete JoinGroup DescribeGroups DeleteGroups`,
};
