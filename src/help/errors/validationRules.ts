import type { Worded } from '../../protocol/problems.ts';
import { API_ERRORS } from './apiErrors.ts';

/** The entries of the catalog that can be understood without the message. */
const EXPLAINED = [
  'labels',
  'name',
  'labelValue',
  'restartPolicy',
  'aboveLimit',
  'volumeName',
  'schedule',
];

/** Returns the catalog's help on an error of validation. */
export function helpOnRule(message: string): Worded | undefined {
  return EXPLAINED.map((id) => API_ERRORS[id]!).find(({ pattern }) => pattern.test(message));
}

const KOREAN: readonly (readonly [RegExp, string])[] = [
  [/^must be between (\S+) and (\S+), inclusive$/, '$1 이상 $2 이하여야 합니다'],
  [/^.*be greater than or equal to (\d+)$/, '$1 이상이어야 합니다'],
  [/^.*be less than or equal to (\d+)$/, '$1 이하여야 합니다'],
  [/^must be greater than or equal to (`\w+`)$/, '$1 이상이어야 합니다'],
  [/^must be greater than (?:0|zero)$/, '0보다 커야 합니다'],
  [/^must be no more than (\d+) (?:characters|bytes)$/, '$1자 이하여야 합니다'],
  [/^must be an absolute path$/, '/로 시작하는 절대 경로여야 합니다'],
  [/^must be unique$/, '같은 값을 두 번 쓸 수 없습니다'],
  [/^Duplicate value: .*/, '같은 값을 두 번 쓸 수 없습니다'],
  [/^Required value$/, '값이 필요합니다'],
  [/^must specify a handler type$/, '`httpGet`이나 `exec` 같은 실행 방식이 필요합니다'],
  [/^may not specify more than 1 \w+ type$/, '한 가지 방식만 쓸 수 있습니다'],
  [/^may not be used when (`\w+`) is '(\w+)'$/, '$1 값이 $2일 때는 쓸 수 없습니다'],
  [/^may not be specified when (`\w+`) is not empty$/, '$1 필드와 함께 쓸 수 없습니다'],
];

/** Translates the common reasons of validation. Any other stays in the API server's words. */
export function koreanReason(reason: string): string {
  const known = KOREAN.find(([pattern]) => pattern.test(reason));
  return known ? reason.replace(...known) : reason;
}
