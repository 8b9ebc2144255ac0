/**
 * Reads a backup of a whole cluster from one node, and verifies it on its way to the sink.
 *
 * A backup is the state of one node at one moment, so another node can't continue it.
 */
import { unlessAborted } from "../../../common/abort.ts";
import { ProglogError } from "../../../common/errors.ts";
import { ClusterServiceService } from "../../../gen/cluster/v1/cluster.ts";
import type { BackupResponse } from "../../../gen/cluster/v1/cluster.ts";
import { checkpointIn, countsOf } from "../../../service/logs/cluster-backups.ts";
import type { ClusterCounts } from "../../../service/logs/cluster-backups.ts";
import { BackupReader } from "../../../storage/backup-file.ts";
import type { BackupSink, BackupSummary } from "../../../storage/backup-file.ts";
import { allSegments, formatVersionMax } from "../../../storage/checkpoint/checkpoint.ts";
import { DamageError } from "../../../storage/damage.ts";
import { fromServiceError } from "../../../wire/call-errors.ts";
import { wideWindowBytes } from "../../../wire/managed-channel.ts";
import { NodeConnection } from "../../../wire/node-connection.ts";
import type { ConnectionParts } from "../../../wire/node-connection.ts";

/** How long a node may send nothing. It saves a checkpoint before it sends the first bytes. */
const silenceMsMax = 120_000;

/** The failure of the node that sends a backup. Another node may do better. */
export class SourceError extends ProglogError {}

export interface ClusterSourceParts extends ConnectionParts {
  readonly address: string;
  readonly signal: AbortSignal;
  readonly onProgress: (bytes: number, bytesAll: number) => void;
}

/** @throws SourceError; what the sink throws; the signal's reason. */
export async function copyCluster(
  parts: ClusterSourceParts,
  sink: BackupSink,
): Promise<BackupSummary & ClusterCounts> {
  const limits = { windowBytesMax: wideWindowBytes, ...parts.limits };
  const connection = new NodeConnection(parts.address, { ...parts, limits });
  try {
    const name = `The backup from ${parts.address}`;
    const reader = await BackupReader.open(name, passedOn(connection, parts, sink));
    const checkpoint = checkpointIn(reader);
    const segments = allSegments(checkpoint);
    const bytesAll = segments.reduce((sum, { bytes }) => sum + bytes, reader.bytes);
    for (const ref of segments) {
      for await (const _chunk of reader.segment(ref)) parts.onProgress(reader.bytes, bytesAll);
    }
    return { ...(await reader.finish()), ...countsOf(checkpoint) };
  } catch (error) {
    if (!(error instanceof DamageError)) throw error;
    throw new SourceError("data-damaged", `${error.message}.`, { outcome: null });
  } finally {
    await connection.drop();
  }
}

/** Yields the node's bytes after the sink has taken them. */
async function* passedOn(
  connection: NodeConnection,
  parts: ClusterSourceParts,
  sink: BackupSink,
): AsyncGenerator<Buffer, void, undefined> {
  const { path, requestSerialize, responseDeserialize } = ClusterServiceService.backup;
  const call = connection.start((client, metadata) =>
    client.makeServerStreamRequest(
      path,
      requestSerialize,
      responseDeserialize,
      { format: formatVersionMax },
      metadata,
    ),
  );
  // Dropping the connection makes an unfinished call emit an error.
  call.on("error", () => undefined);
  const messages = call[Symbol.asyncIterator]() as AsyncIterator<BackupResponse>;
  for (;;) {
    const next = await inTime(messages.next(), parts);
    if (next.done === true) return;
    await sink(next.value.data);
    yield next.value.data;
  }
}

async function inTime<T>(message: Promise<T>, parts: ClusterSourceParts): Promise<T> {
  const { clock, address, signal } = parts;
  const ended = new AbortController();
  const timer = clock.setTimer(silenceMsMax, () => {
    ended.abort(new ProglogError("unavailable", "It has sent nothing for two minutes."));
  });
  try {
    return await unlessAborted(unlessAborted(message, ended.signal), signal);
  } catch (thrown) {
    signal.throwIfAborted();
    const { code, message: why, fields } = fromServiceError(thrown, "read");
    const detail = `No backup from the node at ${address}. ${why}`;
    throw new SourceError(code, detail, { outcome: null, fields });
  } finally {
    timer.cancel();
  }
}
