import type { MachineInput } from './MachineInput.ts';

export type WorkerRows = readonly (readonly MachineInput[])[];

/** Fills rows of at most `columns` workers. A zone is split only if it is longer than a row. */
export function workerRows(workers: readonly MachineInput[], columns: number): WorkerRows {
  const rows: MachineInput[][] = [];
  for (const [i, worker] of workers.entries()) {
    const { zone } = worker;
    const size =
      zone && zone !== workers[i - 1]?.zone ? workers.filter((m) => m.zone === zone).length : 1;
    const row = rows.at(-1);
    if (row && row.length + (size > columns ? 1 : size) <= columns) row.push(worker);
    else rows.push([worker]);
  }
  return rows;
}

export function splitsZone(rows: WorkerRows): boolean {
  return rows.some(([first], i) => first!.zone && first!.zone === rows[i - 1]?.at(-1)!.zone);
}
