/** Stops some processes for nine tenths of the time, until its parent ends or disconnects. */
const pids = process.argv.slice(2).map(Number);
const [runMs, stopMs] = [2, 18];
const cell = new Int32Array(new SharedArrayBuffer(4));

function signalAll(signal: NodeJS.Signals, thenWaitMs: number): void {
  for (const pid of pids) process.kill(pid, signal);
  Atomics.wait(cell, 0, 0, thenWaitMs);
}

function cycle(): void {
  if (!process.connected) return;
  signalAll("SIGSTOP", stopMs);
  signalAll("SIGCONT", runMs);
  setImmediate(cycle);
}

cycle();
