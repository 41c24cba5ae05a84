import { plainText } from './markup.ts';
import type { Worded } from './problems.ts';
import type { ProgramTrait, TimeNote } from './timeNotes.ts';

/** A note in one language, without markup. A part that the note lacks is ''. */
export interface NoteText {
  /** What happened; shown in bold. */
  readonly lead: string;
  /** Why, or with which result. */
  readonly detail: string;
  /** The setting; shown as code. */
  readonly field: string;
  /** Where the setting or the number comes from, in parentheses; shown after `field`. */
  readonly source: string;
  /** All parts in one line, for tables and screen readers. */
  readonly whole: string;
}

const DEFAULT: Worded = { en: 'default', ko: '기본값' };
const MEMORY: Worded = { en: 'memory use', ko: '메모리 사용량' };
const TRAITS: Readonly<Record<ProgramTrait, Worded>> = {
  listen: { en: 'listening port', ko: '수신 포트' },
  start: { en: 'start time', ko: '시작 시간' },
  stop: { en: 'reaction to the signal', ko: '시그널 처리 방식' },
  cpu: { en: 'CPU per request', ko: '요청당 CPU' },
  memory: MEMORY,
  grow: MEMORY,
  delay: { en: 'response time', ko: '응답 시간' },
  fail: { en: 'start of the errors', ko: '오류 시작 시점' },
  after: { en: 'run time', ko: '실행 시간' },
  exit: { en: 'exit code', ko: '종료 코드' },
  needs: { en: 'required variables', ko: '필수 환경 변수' },
};
/** An estimate also covers what a program uses without requests. */
const ESTIMATED_CPU: Worded = { en: 'CPU use', ko: 'CPU 사용량' };

function basisText({ origin, trait }: NonNullable<TimeNote['basis']>): Worded {
  const { en, ko } = origin === 'assumed' && trait === 'cpu' ? ESTIMATED_CPU : TRAITS[trait];
  return origin === 'assumed'
    ? { en: `${en} assumed`, ko: `가정한 ${ko} 기준` }
    : { en: `${en} set for this simulation`, ko: `${ko}: 시뮬레이션용 설정` };
}

/** Returns the text of a note. Any language but `ko` gives English. */
export function noteText(note: TimeNote, language: string): NoteText {
  const key = language === 'ko' ? 'ko' : 'en';
  const [, lead = '', detail = ''] = note.says[key].split('**').map((p) => plainText(p).trim());
  const { text: field = '', origin, component } = note.field ?? {};
  const sources = [
    origin === 'default' && DEFAULT[key],
    component && { en: `${component} setting`, ko: `${component} 설정` }[key],
    note.basis && basisText(note.basis)[key],
  ].filter(Boolean);
  const source = sources.length > 0 ? `(${sources.join('; ')})` : '';
  const whole = [lead, detail, field, source].filter(Boolean).join(' ');
  return { lead, detail, field, source, whole };
}
