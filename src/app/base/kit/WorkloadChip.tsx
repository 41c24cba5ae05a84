import './workloadChip.css';

/** A workload's letter on its colour. `--chip` sets the size. */
export function WorkloadChip({ letter, hue }: { letter: string; hue: number }) {
  return <span className={`workload-chip w${hue}`} data-letter={letter} aria-hidden="true" />;
}
