/** The pages of the API reference, and which names each one describes. */

export interface Subject {
  /** The name of its file in docs/reference/api. docs/README.md must list it. */
  readonly file: string;
  readonly title: string;
  readonly summary: string;
  /** Follows the summary. */
  readonly note?: string;
  /** The names that open the page, in order. The others follow alphabetically. */
  readonly main: readonly string[];
  /** Matches `PATH#NAME` of the other names, where PATH is the declaring file under src. */
  readonly others: RegExp;
}

/** In reading order, from general to specific. If several match a name, the last one gets it. */
export const subjects: readonly Subject[] = [
  {
    file: "client.md",
    title: "Client",
    summary: "Connect to a cluster, and create and configure logs.",
    main: ["Client", "ClientOptions"],
    others: /^/,
  },
  {
    file: "records.md",
    title: "Records and cursors",
    summary: "Append records to a log, read and follow them, and track a consumer's position.",
    main: ["ClientLog", "ConsumedRecord", "Producer"],
    others: /\/(appends|options|produce)\/|client-log|log-base|record|#Cursor|#Producer/,
  },
  {
    file: "typed-logs.md",
    title: "Typed logs",
    summary: "Store JSON values, and validate them with a schema.",
    note: "A typed log takes `Input` values, and its records have an `Output` in `data`.",
    main: ["TypedLog"],
    others: /\/typed\/|#(Json|Schema)Options/,
  },
  {
    file: "keys.md",
    title: "Keys and tables",
    summary: "Read and update records by key, compact a log, and erase a key.",
    main: ["KeyStream", "Table"],
    others: /\/key|removal|#(RecordStream|StreamValue|StreamTerms)/,
  },
  {
    file: "transactions.md",
    title: "Transactions",
    summary: "Write to several logs and queues in one commit.",
    main: ["Transaction", "TransactionOptions"],
    others: /transaction|atomic/i,
  },
  {
    file: "queues.md",
    title: "Queues and schedules",
    summary: "Add jobs, process them with workers, and run them on a schedule.",
    main: ["Queue", "QueueOptions", "WorkOptions", "RunningJob", "Schedule"],
    others: /queues|#Unique/,
  },
  {
    file: "errors.md",
    title: "Errors",
    summary: "Find out why a call failed, and whether its write was applied.",
    main: ["ProglogError"],
    others: /errors?\.ts/,
  },
  {
    file: "cluster.md",
    title: "Cluster administration",
    summary: "Inspect a cluster, and change its members or its leader.",
    main: ["ClusterAdmin", "ClusterStatus"],
    others: /\/cluster-|damage|#Tags|#AdminOptions/,
  },
  {
    file: "node.md",
    title: "Embedded node",
    summary: "Run a node inside your own process.",
    main: ["startNode", "EmbeddedNode", "RunningNode", "NodeOptions"],
    others: /#(GivenOptions|Logger|Membership|MemberRole)/,
  },
  {
    file: "http-client.md",
    title: "HTTP client",
    summary: "Connect from browsers and edge runtimes with `proglog/http`.",
    main: ["HttpClient", "HttpClientOptions", "HttpLog"],
    others: /#Http/,
  },
  {
    file: "testing.md",
    title: "Test cluster",
    summary: "Test your program against simulated faults with `proglog/testing`.",
    main: ["TestCluster", "TestClusterOptions", "TestNode"],
    others: /^testing\//,
  },
];

/**
 * If several types share a member, the first of these that has it describes it. After them come the
 * main names, and then the other types in reading order.
 */
export const preferredHomes: readonly string[] = [
  "CallOptions",
  "AppendOptions",
  "BatchReceipt",
  "RecordInput",
  "LogSettings",
  "ScheduleRule",
  "JobStatus",
  "RunningWorker",
  "ConsumedRecord",
  "HttpRecord",
  "HttpReceipt",
];

/** The page that describes a name, given the file that declares it. */
export function subjectOf(name: string, path: string): Subject {
  const place = `${path.replace(/^(.*\/)?src\//, "")}#${name}`;
  const subject =
    subjects.find(({ main }) => main.includes(name)) ??
    subjects.findLast(({ others }) => others.test(place));
  if (subject === undefined) throw new Error(`No page of the API reference covers ${place}.`);
  return subject;
}
