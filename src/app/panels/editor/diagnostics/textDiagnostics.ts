import { explainMessage } from '../../../../help/errors/catalog.ts';
import { formattedAdvice, repairLabel } from '../../../../help/errors/manifestAdvice.ts';
import { isRejectedPatch } from '../../../../help/errors/withoutPatch.ts';
import { documentAt } from '../../../../clients/kubectl/manifest/documentAt.ts';
import { oddText } from '../../../../clients/kubectl/manifest/oddText.ts';
import { splitDocuments } from '../../../../engine/kubectl/manifest/splitDocuments.ts';
import { repairedText } from '../../../../clients/kubectl/repair/repairedText.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import type { Rejection } from '../../../base/stores/rejections.ts';
import type { Advice } from './advice.ts';
import type { Diagnostic, Repair } from './Diagnostic.ts';

/** A manifest with these can be valid. */
const HARMLESS = new Set<Advice['code']>(['template', 'dockerNamespace', 'quotes', 'blanks']);

/** An error of validation, which a patch that cannot be decoded never reaches. */
const FIELD_ERROR = /^\S+: [A-Z]/;

function groupOf({ code, subject = 'syntax' }: Advice): Diagnostic['group'] {
  if (HARMLESS.has(code) || subject === 'implausible') return 'note';
  return subject === 'syntax' ? 'syntax' : 'rejection';
}

/** Returns a text after a repair, or unchanged if the lines to replace are no longer those that were `checked`. */
function edited(advice: Advice, checked: string, text: string): string {
  const { code, edit } = advice;
  if (!edit) return oddText(text.split('\n')).find((one) => one.code === code)?.fixed ?? text;
  const [then, now] = [checked, text].map((one) =>
    one
      .split('\n')
      .slice(edit.at, edit.at + edit.count)
      .join('\n'),
  );
  return then === now ? repairedText(text, advice) : text;
}

/** Words a piece of advice on a text. The error of an Apply that it explains gives it the whole message. */
export function adviceDiagnostic(
  advice: Advice,
  checked: string,
  rejection: Rejection | undefined,
  language: keyof Worded,
): Diagnostic {
  const { code, line, params, edit, fixed } = advice;
  const group = rejection && groupOf(advice) === 'note' ? 'rejection' : groupOf(advice);
  const label = repairLabel(advice)[language];
  const repair: Repair = { do: 'edit', label, edited: (text) => edited(advice, checked, text) };
  return {
    code,
    group,
    tone: group === 'note' ? 'amber' : 'red',
    line,
    word: params['typed'] ?? params['value'],
    shift: Number(params['by'] ?? 0),
    sentence: formattedAdvice(advice)[language],
    message: (rejection ?? advice).message,
    repair: edit || fixed !== undefined ? repair : undefined,
  };
}

/** kubectl misses the name before the API server can say what is wrong with its line. */
function restoresName({ edit }: Advice, { message }: Rejection): boolean {
  const writesName = edit?.lines.some((line) => /^ *(?:name|metadata):/.test(line)) === true;
  return writesName && explainMessage(message)?.id === 'emptyName';
}

/** Returns whether a piece of advice is about the same mistake as an error of Apply in its file. */
export function explains(advice: Advice, error: Rejection, text: string): boolean {
  const { code, line, params, message, subject, reportedAt = [] } = advice;
  if (subject === 'implausible' || code === 'duplicate') return false;
  const isNear = line === error.line || reportedAt.includes(error.line);
  if (isNear && error.message.includes(params['typed'] ?? '')) return true;
  // The decoder names no place for some errors, and kubectl then points at the object.
  // An update's error is worded differently from that of a new object, which the advice quotes.
  const isVague =
    message === undefined || (isRejectedPatch(error.message) && !FIELD_ERROR.test(message));
  const isSame =
    restoresName(advice, error) ||
    (isVague ? !HARMLESS.has(code) : error.message.includes(message));
  return isSame && documentAt(text, line)?.startLine === documentAt(text, error.line)?.startLine;
}

/** Moves an error of Apply with its document. Returns undefined once that document has been edited. */
export function currentRejection(error: Rejection, text: string): Rejection | undefined {
  if (error.text === undefined || error.text === text) return error;
  const old = documentAt(error.text, error.line);
  const now = splitDocuments(text).find((part) => part.text.trimEnd() === old?.text.trimEnd());
  return old && now && { ...error, line: error.line + now.startLine - old.startLine };
}

/** Words an error of Apply that no advice explains. */
export function rejectionDiagnostic(error: Rejection, language: keyof Worded): Diagnostic {
  const { line, message, recreate, needsGateway } = error;
  const enable: Repair | undefined = needsGateway ? { do: 'enableGateway' } : undefined;
  return {
    code: 'apply',
    group: 'rejection',
    tone: 'red',
    line,
    sentence: explainMessage(message)?.[language] ?? '',
    message,
    repair: recreate ? { do: 'recreate', ...recreate } : enable,
  };
}
