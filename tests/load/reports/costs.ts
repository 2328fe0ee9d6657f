// What a daemon's work costs.
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { Daemon } from '../../http/support/daemon.js';

export type Work = () => Promise<unknown>;

/** Of all threads but those whose names match `except`. */
export function cpuMs({ pid }: Daemon, except?: RegExp): number {
  const threadNs = (thread: string) => {
    const read = (file: string) => readFileSync(`/proc/${pid}/task/${thread}/${file}`, 'utf8');
    return except?.test(read('comm')) ? 0 : parseInt(read('schedstat'));
  };
  return readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => sum + threadNs(thread), 0) / 1e6;
}

export const peakMib = ({ pid }: Daemon) =>
  Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1024;

export async function roundTrips(daemon: Daemon): Promise<number> {
  const metrics = await (await fetch(`${daemon.admin}/metrics`)).text();
  return Number(/^evidenced_store_messages_total (.+)$/m.exec(metrics)![1]);
}

export async function increase(counter: () => number | Promise<number>, work: Work): Promise<number> {
  const before = await counter();
  await work();
  return (await counter()) - before;
}

/** Waits until background work, such as indexing and compaction, takes less than 5 % of a core for `windowMs`. */
export async function awaitIdle(daemon: Daemon, windowMs = 400, except?: RegExp): Promise<void> {
  const clock = () => cpuMs(daemon, except);
  while ((await increase(clock, () => setTimeout(windowMs))) > windowMs / 20);
}
