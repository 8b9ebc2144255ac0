/** What clients were told about one log. The checks of a run compare it with what nodes hold. */
import { HistoryRecorder } from "./history/history.ts";
import { Times } from "./times.ts";

export class ObservedLog {
  /** 0 is the default log. */
  readonly id: number;
  readonly history = new HistoryRecorder();
  readonly times = new Times();
  /** The highest end of the log that any client was told. */
  endOffsetSeen = 0;
  /** The highest start that the log has had on any node. */
  startOffsetSeen = 0;
  /** The highest end that the log has had on any node. */
  endOffsetHeld = 0;
  /** True once somebody has asked to delete the log. */
  mayBeDeleted = false;
  /** When the deletion was acknowledged. */
  deletedAtMs = Infinity;

  constructor(id: number) {
    this.id = id;
  }
}
