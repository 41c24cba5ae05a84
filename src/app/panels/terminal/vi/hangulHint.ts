import type { CodeMirror } from '@replit/codemirror-vim';
import { translate } from '../../../base/kit/translate.ts';
import type { createViStatus } from './viStatus.ts';

const HANGUL = /\p{Script=Hangul}/u;

/** Errors about a command or an option. Patterns and file names may well be Korean. */
const NOT_UNDERSTOOD = /^(?:E492|E474|not modelled)\b/;

/** Adds the hint about the 한/영 key to the error of a command that was typed in Hangul. */
export function withHangulHint(message: string): string {
  const isMistyped = NOT_UNDERSTOOD.test(message) && HANGUL.test(message);
  return isMistyped ? `${message}\n${translate('vi:hangul')}` : message;
}

/** Shows that hint from when Hangul is composed outside of insert mode, until Vim gets a key that it knows. */
export function hintAtHangul(cm: CodeMirror, status: ReturnType<typeof createViStatus>): void {
  cm.on('inputEvent', ({ type, data, key }: { type: string; data?: string; key?: string }) => {
    const { insertMode, expectLiteralNext } = cm.state.vim ?? {};
    // The character after `f` or `r` is text.
    if (insertMode || expectLiteralNext) return;
    const hint = translate('vi:hangul');
    if (type === 'compositionupdate' && HANGUL.test(data ?? ''))
      status.show({ message: hint, isError: true });
    else if (type === 'handleKey' && key && !HANGUL.test(key) && status.getState().message === hint)
      status.show({ message: '' });
  });
}
