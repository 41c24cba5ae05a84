import i18next from 'i18next';
import { setTaskButtons } from '../../base/stores/lessonStore.ts';
import { buttonsOf } from './buttonsOf.ts';
import { usePlayer } from './playerStore.ts';

function showButtons(): void {
  const { entry, status } = usePlayer.getState();
  setTaskButtons(entry && status ? buttonsOf(entry.lesson, status.index, status.vars) : []);
}

/** Gives the simulated browser the buttons of the open task, from now on. */
export function followButtons(): void {
  usePlayer.subscribe(({ status }, was) => status !== was.status && showButtons());
  i18next.on('languageChanged', showButtons);
}
