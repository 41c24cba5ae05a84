import { ComposeError } from '../Conversion.ts';
import { quoted } from './quoted.ts';

/** Where a text is, and where its variables come from. */
export interface Scope {
  readonly line: number;
  readonly valueOf: (name: string) => string | undefined;
  /** Is called for a variable without a default whose value is missing or empty. */
  readonly onUnset: (name: string) => void;
}

const NESTING_MAX = 20;

/** Returns the index of the brace that closes the one at `open`, or -1. */
function closingBrace(text: string, open: number): number {
  for (let i = open, depth = 0; i < text.length; i++) {
    if (text[i] === '{') depth++;
    else if (text[i] === '}' && --depth === 0) return i;
  }
  return -1;
}

function plainValue(name: string, scope: Scope): string {
  const value = scope.valueOf(name);
  if (!value) scope.onUnset(name);
  return value ?? '';
}

/** Returns the value of what is written between `${` and `}`, or undefined if it is malformed. */
function bracedValue(inner: string, scope: Scope, depth: number): string | undefined {
  const [, name, colon, operator, rest = ''] =
    /^([a-z_]\w*)(?:(:?)([-+?])(.*))?$/is.exec(inner) ?? [];
  if (name === undefined || depth > NESTING_MAX) return undefined;
  if (operator === undefined) return plainValue(name, scope);
  const value = scope.valueOf(name);
  const isSet = value !== undefined && !(colon && value === '');
  if (operator === '+') return isSet ? interpolate(rest, scope, depth + 1) : '';
  if (isSet) return value;
  if (operator === '-') return interpolate(rest, scope, depth + 1);
  const why = rest && ` (${quoted(rest)})`;
  throw new ComposeError(scope.line, {
    en: `${quoted(name)} needs a value${why}. Set it in a \`.env\` file in the same folder as the Compose file.`,
    ko: `${quoted(name)}에 값이 필요합니다${why}. Compose 파일과 같은 폴더의 \`.env\` 파일에 적으세요.`,
  });
}

/** Replaces `$NAME`, `${NAME}`, its forms with `-`, `+` and `?`, and `$$`. */
export function interpolate(text: string, scope: Scope, depth = 0): string {
  const mark = /\$(?:\$|\{|[a-z_]\w*)/gi;
  let result = '';
  let end = 0;
  for (let found = mark.exec(text); found; found = mark.exec(text)) {
    result += text.slice(end, found.index);
    if (found[0] === '$$') result += '$';
    else if (found[0] !== '${') result += plainValue(found[0].slice(1), scope);
    else {
      const close = closingBrace(text, found.index + 1);
      const value =
        close < 0 ? undefined : bracedValue(text.slice(found.index + 2, close), scope, depth);
      const written = value ?? quoted(text.slice(found.index, close < 0 ? undefined : close + 1));
      if (value === undefined)
        throw new ComposeError(scope.line, {
          en: `${written} is not valid variable syntax. For a literal dollar sign, write \`$$\`.`,
          ko: `${written}[은/는] 올바른 변수 문법이 아닙니다. 달러 기호는 \`$$\`처럼 쓰세요.`,
        });
      result += value;
      mark.lastIndex = close + 1;
    }
    end = mark.lastIndex;
  }
  return result + text.slice(end);
}
