import { TerminalCard } from './TerminalCard.tsx';
import type { DrawingProps } from '../../base/picture/PictureEntry.ts';

/** What a run's commands printed. */
export function RunTerminal({ picture, facts, box }: DrawingProps<string>) {
  return <TerminalCard output={facts} lit={picture.lines} box={box} />;
}
