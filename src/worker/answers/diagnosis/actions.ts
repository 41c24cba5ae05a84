import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { OriginComputer } from '../../../protocol/imageOrigin.ts';
import type { FieldPath, Worded } from '../../../protocol/problems.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import type { Action } from './Rule.ts';
import { plain } from './wording.ts';

export function goTo(en: string, ko: string): Action {
  return { button: { en, ko }, remedy: { do: 'line' } };
}

export const GO_TO_LINE = goTo('Go to the line', '해당 줄로 가기');
export const GO_TO_PROBE = goTo('Go to the probe', '프로브로 가기');

/** Returns a button that sets one field. */
export function setField(button: Worded, object: string, path: FieldPath, value: unknown): Action {
  return { button, remedy: { do: 'edit', object, edits: [{ op: 'set', path, value }] } };
}

/** Returns the button `Use frontend`, which sets some fields; none without a value. */
export function useValue(
  object: string,
  paths: readonly FieldPath[],
  value: string | undefined,
): Action | undefined {
  if (value === undefined) return undefined;
  const button = { en: `Use ${plain(value)}`, ko: `${plain(value)}[으로/로] 바꾸기` };
  const edits = paths.map((path) => ({ op: 'set', path, value }) as const);
  return { button, remedy: { do: 'edit', object, edits } };
}

/** Where broken Pods would stay, only a draft can offer an edit of their template. */
export function inTemplate(w: { readonly takesEdits: boolean }, action: Action | undefined) {
  if (w.takesEdits || action?.remedy.do !== 'edit') return action;
  const { button, remedy } = action;
  return { ...GO_TO_LINE, remedy: { do: 'line', inDraft: { button, remedy } } } satisfies Action;
}

export function showLogs(pod: Pod, container: string): Action {
  const remedy = { do: 'logs', object: objectKey(pod), container } as const;
  return { button: { en: 'Logs', ko: '로그' }, remedy };
}

export function showPod(pod: Pod): Action {
  const remedy = { do: 'inspect', object: objectKey(pod) } as const;
  return { button: { en: 'Show the Pod', ko: 'Pod 보기' }, remedy };
}

export function showObject(object: string): Action {
  return { button: { en: 'Show it', ko: '오브젝트 보기' }, remedy: { do: 'inspect', object } };
}

export function rollBack(object: string): Action {
  return { button: { en: 'Roll back', ko: '롤백하기' }, remedy: { do: 'rollBack', object } };
}

/** Returns the button that restarts a workload. */
export function restart({ key, name }: { readonly key: string; readonly name: string }): Action {
  const button = { en: `Restart ${name}`, ko: `${name} 재시작하기` };
  return { button, remedy: { do: 'restart', object: key } };
}

/** Returns a button that runs a line in the terminal; none without a line. */
export function typeLine(button: Worded, line: string | undefined): Action | undefined {
  return line === undefined ? undefined : { button, remedy: { do: 'type', line } };
}

/** Returns the button that copies an image to the nodes, if the user's computer has it. */
export function loadImage(computer: OriginComputer | undefined): Action | undefined {
  return typeLine({ en: 'Load the image', ko: '이미지 로드하기' }, computer?.commands.load);
}
