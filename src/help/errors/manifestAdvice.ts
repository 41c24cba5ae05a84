import { josa } from '../../protocol/josa.ts';
import { literal } from '../../protocol/markup.ts';
import { printable } from '../../protocol/printable.ts';
import type { Worded } from '../../protocol/problems.ts';
import { helpOnRule, koreanReason } from './validationRules.ts';

/** Errors that the editor finds in a manifest's text, so that it can name the word at fault. */
const ADVICE = {
  shell: {
    en: '{{image}} only starts a shell, which exits immediately if no terminal is attached. The kubelet restarts the container, with a delay that grows to 5 minutes (CrashLoopBackOff).',
    ko: '{{image}} 이미지는 셸만 실행하는데, 터미널이 없어 바로 끝납니다. kubelet은 대기 시간을 최대 5분까지 늘리며 계속 재시작합니다(CrashLoopBackOff).',
  },
  dockerNamespace: {
    en: "There is no namespace called docker, because minikube's docker driver does not create one. Create the namespace first, or omit the namespace field to use the default namespace.",
    ko: 'docker라는 네임스페이스는 저절로 생기지 않습니다. minikube의 docker 드라이버도 만들지 않습니다. 먼저 만들거나, 필드를 빼서 default를 쓰세요.',
  },
  slip: {
    en: 'Kubernetes does not accept “{{typed}}” here. Did you mean “{{meant}}”?',
    ko: '여기에는 {{typed}}[을/를] 쓸 수 없습니다. {{meant}}의 오타인가요?',
  },
  hangul: {
    en: '“{{typed}}” is “{{meant}}” typed with Korean input on.',
    ko: '{{typed}}[은/는] {{meant}}[을/를] 한글 입력 상태에서 친 것입니다. 한/영 키를 확인하세요.',
  },
  strayLetter: {
    en: '“{{typed}}” has a Korean letter, but only a number fits here.',
    ko: '{{typed}}에 한글 자모가 섞여 있습니다. 여기에는 숫자만 쓰세요.',
  },
  keyboard: {
    en: 'Check whether Korean input is on.',
    ko: '한/영 키를 확인하세요.',
  },
  apiVersion: {
    en: 'The correct apiVersion for {{kind}} is {{meant}}, not {{typed}}.',
    ko: '{{kind}}의 apiVersion은 {{typed}}[이/가] 아니라 {{meant}}입니다.',
  },
  renamed: {
    en: '“{{typed}}” is from an older API version, and is now called “{{meant}}”.',
    ko: '{{typed}}[은/는] 예전 API 버전의 필드이며, 지금은 이름이 {{meant}}입니다.',
  },
  oldBackend: {
    en: '“{{typed}}” is from v1beta1. An Ingress now has service.name and service.port in each backend, and a pathType in each path.',
    ko: '{{typed}}[은/는] v1beta1의 필드입니다. 지금은 backend에 service.name과 service.port를, 각 경로에 pathType을 씁니다.',
  },
  barePort: {
    en: 'The port of an Ingress backend has fields, so write {{value}} under “{{other}}”.',
    ko: 'Ingress backend의 port에는 값을 바로 쓸 수 없으니 {{value}}[을/를] {{other}} 필드에 쓰세요.',
  },
  noPathType: {
    en: 'Each path needs a pathType, such as {{meant}}, which says how it is matched.',
    ko: '각 경로에는 {{meant}}처럼 비교 방식을 정하는 pathType이 필요합니다.',
  },
  noSelector: {
    en: '“spec” needs a selector that matches the labels of the Pod template.',
    ko: 'spec에는 Pod 템플릿의 레이블과 일치하는 selector가 필요합니다.',
  },
  noVolume: {
    en: 'This Pod has no volume called “{{typed}}”. Did you mean “{{meant}}”?',
    ko: '이 Pod에는 {{typed}} 볼륨이 없습니다. {{meant}} 볼륨을 쓰려던 것인가요?',
  },
  tabs: {
    en: 'The indentation contains tabs, but YAML requires spaces.',
    ko: '들여쓰기에 탭이 있습니다. YAML은 공백만 받습니다.',
  },
  blanks: {
    en: 'This text contains special characters that look like spaces (often copied from a web page or a slide). YAML does not treat these characters as whitespace.',
    ko: '공백처럼 보이지만 공백이 아닌 문자가 있습니다(웹 페이지나 슬라이드에서 복사한 경우). YAML은 이것을 글자로 읽습니다.',
  },
  dashes: {
    en: 'The list marker is a long dash, but YAML requires a hyphen (-).',
    ko: '목록 표시가 긴 줄표입니다. YAML은 하이픈(-)만 받습니다.',
  },
  quotes: {
    en: 'These are curly quotes, which YAML treats as ordinary characters.',
    ko: '둥근 따옴표입니다. YAML은 이것을 글자로 읽습니다.',
  },
  notText: {
    en: 'Kubernetes requires a string here, and {{value}} is a string only in quotes.',
    ko: '이 자리에는 문자열만 쓸 수 있는데, {{value}} 값은 따옴표로 감싸야 문자열이 됩니다.',
  },
  fence: {
    en: 'These three backticks are Markdown syntax and are not part of the manifest.',
    ko: '백틱 3개는 매니페스트가 아니라 마크다운의 표시입니다.',
  },
  command: {
    en: 'This line was copied from a shell and is not YAML. Remove the prompts and the commands, and the line that ends a here-document (EOF).',
    ko: '이 줄은 셸에서 함께 복사된 것으로 YAML이 아닙니다. 프롬프트와 명령, 히어 문서를 끝내는 줄(EOF)을 지우세요.',
  },
  label: {
    en: 'This text was copied from a chat or a web page along with the manifest. Remove it, and keep only the YAML.',
    ko: '채팅이나 웹 페이지에서 매니페스트와 함께 복사된 문구입니다. 이 문구를 지우고 YAML만 남기세요.',
  },
  omission: {
    en: 'This stands for lines that the author left out, so the text is an excerpt. Remove the mark, and add any fields that are missing.',
    ko: '작성자가 줄을 생략했다는 표시이므로 이 내용은 매니페스트의 일부입니다. 표시를 지우고 빠진 필드를 채우세요.',
  },
  documentEnd: {
    en: 'These dots stand for omitted lines of an excerpt, but in YAML they end the document. Remove them, and add any fields that are missing.',
    ko: '줄을 생략했다는 표시이지만 YAML에서는 문서의 끝을 뜻합니다. 점을 지우고 빠진 필드를 채우세요.',
  },
  excerpt: {
    en: 'This is an excerpt, not a whole object. Merge it into a complete manifest.',
    ko: '완전한 오브젝트가 아니라 일부만 발췌한 것입니다. 전체 매니페스트에 합쳐 넣으세요.',
  },
  template: {
    en: 'The braces mark a template placeholder, as used in Helm or Jinja. Replace the placeholder with its value, or paste the output of helm template.',
    ko: '이 중괄호는 템플릿(Helm, Jinja)의 자리 표시자입니다. 실제 값으로 바꾸거나 helm template의 출력을 붙여 넣으세요.',
  },
  utf16: {
    en: 'This text is encoded as UTF-16 but was read as UTF-8. Drag the original file onto this page instead.',
    ko: 'UTF-16 텍스트를 UTF-8로 읽은 결과입니다. 파일을 페이지에 직접 끌어다 놓으세요.',
  },
  slashes: {
    en: 'Comments in a manifest begin with #, not with //.',
    ko: '매니페스트의 주석은 //가 아니라 #으로 시작합니다.',
  },
  syntax: {
    en: 'YAML cannot be read from here on, so check the indentation, colons, and quotes on this line and above it.',
    ko: '여기부터 YAML을 읽을 수 없으니 이 줄과 윗줄의 들여쓰기, 콜론, 따옴표를 확인하세요.',
  },
  misfit: {
    en: 'This line has a mistake in its syntax or in the name of its field.',
    ko: '이 줄의 문법이나 필드 이름이 잘못되었습니다.',
  },
  severalLevels: {
    en: 'This line is not indented correctly, and it fits in more than one of the blocks above it.',
    ko: '이 줄은 들여쓰기가 맞지 않는데, 들어갈 수 있는 블록이 여러 개입니다.',
  },
  eitherLine: {
    en: 'This line and “{{other}}” do not fit together, so check the indentation and the hyphens of both.',
    ko: '이 줄과 {{other}} 줄이 서로 맞지 않으니 두 줄의 들여쓰기와 하이픈을 확인하세요.',
  },
  again: {
    en: 'The same mistake is repeated just below.',
    ko: '바로 아래에도 같은 실수가 있습니다.',
  },
  unknownField: {
    en: '“{{parent}}” has no field called “{{typed}}”.',
    ko: '{{typed}} 필드는 {{parent}} 바로 아래에 쓸 수 없습니다.',
  },
  belongs: {
    en: 'It belongs under “{{other}}”.',
    ko: '이 필드는 {{other}} 아래에 씁니다.',
  },
  requestOrLimit: {
    en: 'Put it under “requests” to reserve this amount, or under “limits” to allow no more.',
    ko: '이만큼 확보하려면 requests 아래에, 이만큼까지만 허용하려면 limits 아래에 쓰세요.',
  },
  duplicate: {
    en: '“{{key}}” appears more than once in this block, and only the last one is used.',
    ko: '이 블록에 {{key}} 키가 중복되어 마지막 값만 사용됩니다.',
  },
  notOneOf: {
    en: '“{{key}}” must be one of {{values}}, not “{{typed}}”.',
    ko: '{{key}}에는 {{typed}} 대신 {{values}} 중 하나를 써야 합니다.',
  },
  invalid: {
    en: 'The API server does not accept “{{typed}}” in “{{key}}”: {{reason}}.',
    ko: 'API 서버는 {{key}}에 {{typed}} 값을 허용하지 않습니다: {{reason}}.',
  },
  rejected: {
    en: 'The API server does not accept “{{key}}”: {{reason}}.',
    ko: 'API 서버는 이 {{key}} 설정을 허용하지 않습니다: {{reason}}.',
  },
  unmatched: {
    en: 'The selector asks for “{{key}}”, so the Pod template needs the same label.',
    ko: '셀렉터가 {{key}} 레이블을 찾으므로 Pod 템플릿에도 같은 레이블이 있어야 합니다.',
  },
  unmatchedSelector: {
    en: 'The Pod template has the label “{{key}}”, so the selector must ask for the same one.',
    ko: 'Pod 템플릿의 레이블이 {{key}}이므로 셀렉터도 같은 레이블을 찾아야 합니다.',
  },
  name: {
    en: '“{{typed}}” has a character that is not allowed here, so use lowercase letters, digits, and hyphens.',
    ko: '{{typed}}에는 여기에 쓸 수 없는 문자가 있으니 영문 소문자, 숫자, 하이픈을 쓰세요.',
  },
  required: {
    en: '“{{parent}}” needs the field “{{key}}”.',
    ko: '{{parent}}에는 {{key}} 필드가 필요합니다.',
  },
  empty: {
    en: '“{{key}}” needs a value.',
    ko: '{{key}}에는 값이 필요합니다.',
  },
  noKind: {
    en: 'Every object needs apiVersion and kind at its top level.',
    ko: '모든 오브젝트의 최상위에는 apiVersion과 kind가 필요합니다.',
  },
  unknownKind: {
    en: 'This cluster has no kind called “{{typed}}” in {{key}}.',
    ko: '이 클러스터의 {{key}}에는 {{typed}} 종류가 없습니다.',
  },
  needsString: {
    en: '“{{key}}” takes a single string.',
    ko: '{{key}}에는 문자열 하나를 써야 합니다.',
  },
  needsBoolean: {
    en: '“{{key}}” takes true or false.',
    ko: '{{key}}에는 true나 false를 써야 합니다.',
  },
  needsInteger: {
    en: '“{{key}}” takes a whole number within its range, without quotes or a unit.',
    ko: '{{key}}에는 허용 범위의 정수를 따옴표와 단위 없이 써야 합니다.',
  },
  needsValue: {
    en: '“{{key}}” takes a single value, such as a whole number.',
    ko: '{{key}}에는 정수와 같은 값 하나를 써야 합니다.',
  },
  needsTime: {
    en: '“{{key}}” takes a time in RFC 3339 format.',
    ko: '{{key}}에는 RFC 3339 형식의 시각을 써야 합니다.',
  },
  needsQuantity: {
    en: '“{{key}}” takes a quantity, such as 128Mi for a size or 500m for CPU.',
    ko: '{{key}}에는 128Mi(용량)나 500m(CPU) 같은 수량을 써야 합니다.',
  },
  needsBase64: {
    en: '“{{key}}” must be encoded as base64 (a Secret takes plain text under stringData).',
    ko: '{{key}}에는 base64로 인코딩한 값을 써야 합니다(Secret의 평문은 stringData에 넣습니다).',
  },
  needsMap: {
    en: '“{{key}}” takes an indented block of “key: value” lines.',
    ko: '{{key}} 아래에는 “키: 값” 형식의 줄을 들여써야 합니다.',
  },
  needsFields: {
    en: '“{{key}}” takes fields on indented lines below it: {{fields}}.',
    ko: '{{key}} 아래 줄에 필드를 들여써야 합니다. 쓸 수 있는 필드는 {{fields}}입니다.',
  },
  needsList: {
    en: '“{{key}}” takes a list, in which each item begins with a hyphen and a space.',
    ko: '{{key}}에는 각 항목이 하이픈과 공백으로 시작하는 목록을 써야 합니다.',
  },
  unit: {
    en: 'Kubernetes cannot read the unit in “{{typed}}”, so write {{meant}}.',
    ko: '쿠버네티스는 {{typed}}의 단위를 읽지 못하므로 {{meant}}처럼 쓰세요.',
  },
  millibytes: {
    en: 'The m in {{typed}} means thousandths of a byte, not megabytes (M) or mebibytes (Mi).',
    ko: '{{typed}}의 m은 메가바이트(M)나 메비바이트(Mi)가 아니라 1,000분의 1바이트를 뜻합니다.',
  },
  fewBytes: {
    en: 'Without a unit such as Mi or Gi, this is only {{typed}} bytes.',
    ko: 'Mi나 Gi 같은 단위가 없으면 {{typed}}바이트를 뜻합니다.',
  },
  manyCpus: {
    en: '{{typed}} is a million CPUs or more, because only a lowercase m means thousandths of a CPU.',
    ko: 'CPU의 1,000분의 1은 소문자 m으로 쓰며, {{typed}}[은/는] CPU 100만 개 이상을 뜻합니다.',
  },
  unquote: {
    en: 'Remove the quotes around {{value}}, so that it is not read as a string.',
    ko: '문자열로 읽히지 않도록 {{value}}의 따옴표를 지우세요.',
  },
  align: {
    en: 'Move {{moved}} so that it lines up with {{previous}}“{{other}}”.',
    ko: '{{moved}} {{previous}}{{other}}에 맞추세요.',
  },
  nest: {
    en: 'Move {{moved}} so that it belongs to “{{other}}”.',
    ko: '{{moved}} {{other}} 아래에 넣으세요.',
  },
  margin: {
    en: 'Move {{moved}} so that it begins at the margin.',
    ko: '{{moved}} 줄 맨 앞에서 시작하게 하세요.',
  },
  along: {
    en: 'Move {{moved}} as well.',
    ko: '{{moved}} 함께 맞추세요.',
  },
  reindent: {
    en: 'The indentation is wrong in several places, so correct this line{{following}} in one step.',
    ko: '들여쓰기가 여러 곳에서 어긋나 있으므로 {{following}}한꺼번에 고쳐야 합니다.',
  },
  twoDashes: {
    en: 'This list item begins with two hyphens, so remove one.',
    ko: '이 목록 항목은 하이픈 2개로 시작하므로 하나를 지우세요.',
  },
  addDash: {
    en: '“{{key}}” begins a list item, so it needs a hyphen and a space before it.',
    ko: '{{key}} 줄은 목록 항목의 시작이므로 앞에 하이픈과 공백이 필요합니다.',
  },
  removeDash: {
    en: '“{{key}}” does not begin a list item, so remove the hyphen before it.',
    ko: '{{key}} 줄은 목록 항목의 시작이 아니므로 앞의 하이픈을 지우세요.',
  },
  spaceAfterDash: {
    en: 'The hyphen of a list item needs a space after it.',
    ko: '목록 항목의 하이픈 뒤에는 공백이 필요합니다.',
  },
  spaceAfterColon: {
    en: 'Add a space after “{{key}}:”, or YAML does not read it as a key.',
    ko: '{{key}}의 콜론 뒤에 공백이 있어야 YAML이 키로 읽습니다.',
  },
  addColon: {
    en: '“{{key}}” is a key, so it needs one colon after it.',
    ko: '{{key}} 키 뒤에는 콜론 하나가 필요합니다.',
  },
  close: {
    en: 'The closing {{key}} is missing on this line.',
    ko: '이 줄에 닫는 {{key}} 기호가 빠졌습니다.',
  },
  quote: {
    en: 'Put “{{key}}” in quotes, because YAML reads its punctuation as syntax.',
    ko: 'YAML이 기호를 문법으로 읽지 않도록 {{key}} 값을 따옴표로 감싸세요.',
  },
  brackets: {
    en: '“{{key}}” takes a list, even if there is only one item.',
    ko: '{{key}}에는 항목이 하나뿐이어도 목록을 써야 합니다.',
  },
  separator: {
    en: 'Another object begins here, and it overwrites the one above unless a line with --- separates them.',
    ko: '여기서 다른 오브젝트가 시작되는데, --- 줄로 구분하지 않으면 위의 오브젝트를 덮어씁니다.',
  },
  threeDashes: {
    en: 'Separate objects with exactly three hyphens at the start of a line.',
    ko: '오브젝트는 줄 맨 앞의 하이픈 3개로 구분합니다.',
  },
  interrupts: {
    en: '“{{key}}” separates “{{other}}” from its contents. Move it{{following}} above “{{above}}”, and line it up with that key.',
    ko: '{{key}} 필드가 {{other}} 줄과 그 내용 사이에 끼어 있습니다. {{following}}{{above}} 줄 위로 옮기고 들여쓰기를 그 줄에 맞추세요.',
  },
  unwrap: {
    en: '“{{key}}” is not used here, so write its contents directly in its place.',
    ko: '여기서는 {{key}} 없이 그 안의 내용을 바로 써야 합니다.',
  },
  wrap: {
    en: '“{{key}}” belongs under “{{other}}”, which is missing here.',
    ko: '{{key}} 필드는 {{other}} 아래에 있어야 하는데, {{other}} 줄이 빠졌습니다.',
  },
} satisfies Record<string, Worded>;

/** What the editor has found in a manifest's text. */
export interface TextError {
  readonly code: keyof typeof ADVICE;
  readonly params: Readonly<Record<string, string>>;
  /** Further sentences: on the other slips that its edit repairs, or on what would help. */
  readonly also?: readonly TextError[] | undefined;
  /** What kubectl or the API server says about it. */
  readonly message?: string | undefined;
}

const FIX_INDENTATION: Worded = { en: 'Fix the indentation', ko: '들여쓰기 고치기' };

const ONLY_YAML: Worded = { en: 'Keep only the YAML', ko: 'YAML만 남기기' };

/** The buttons of the repairs that do more than replace a word. */
const BUTTONS: Partial<Record<TextError['code'], Worded>> = {
  tabs: { en: 'Replace them with spaces', ko: '공백으로 바꾸기' },
  blanks: { en: 'Replace them with spaces', ko: '공백으로 바꾸기' },
  dashes: { en: 'Replace it with a hyphen', ko: '하이픈으로 바꾸기' },
  quotes: { en: 'Replace them with straight quotes', ko: '곧은 따옴표로 바꾸기' },
  notText: { en: 'Put it in quotes', ko: '따옴표로 감싸기' },
  command: ONLY_YAML,
  label: ONLY_YAML,
  omission: ONLY_YAML,
  documentEnd: ONLY_YAML,
  slashes: { en: 'Replace // with #', ko: '#으로 바꾸기' },
  fence: ONLY_YAML,
  oldBackend: { en: 'Use the fields of v1', ko: 'v1의 필드로 바꾸기' },
  barePort: { en: 'Add {{other}}', ko: '{{other}} 넣기' },
  noPathType: { en: 'Add pathType: {{meant}}', ko: 'pathType: {{meant}} 넣기' },
  noSelector: { en: 'Add the selector', ko: '셀렉터 넣기' },
  unquote: { en: 'Remove the quotes', ko: '따옴표 지우기' },
  align: FIX_INDENTATION,
  nest: FIX_INDENTATION,
  margin: FIX_INDENTATION,
  reindent: FIX_INDENTATION,
  twoDashes: { en: 'Remove one hyphen', ko: '하이픈 하나 지우기' },
  addDash: { en: 'Add the hyphen', ko: '하이픈 넣기' },
  removeDash: { en: 'Remove the hyphen', ko: '하이픈 지우기' },
  spaceAfterDash: { en: 'Add the space', ko: '공백 넣기' },
  spaceAfterColon: { en: 'Add the space', ko: '공백 넣기' },
  addColon: { en: 'Use a colon', ko: '콜론 넣기' },
  close: { en: 'Add {{key}}', ko: '{{key}} 넣기' },
  quote: { en: 'Put it in quotes', ko: '따옴표로 감싸기' },
  brackets: { en: 'Make it a list', ko: '목록으로 바꾸기' },
  separator: { en: 'Add ---', ko: '--- 넣기' },
  threeDashes: { en: 'Use ---', ko: '---로 고치기' },
  interrupts: { en: 'Move {{key}}', ko: '{{key}} 옮기기' },
  unwrap: { en: 'Remove {{key}}', ko: '{{key}} 지우기' },
  wrap: { en: 'Add {{other}}', ko: '{{other}} 넣기' },
};

const USE_WORD: Worded = { en: 'Use {{meant}}', ko: '{{meant}}[으로/로] 고치기' };

const FIX_ALL: Worded = { en: 'Fix them all', ko: '모두 고치기' };

/** A quoted value can be as long as its file. */
const QUOTED_MAX = 200;

/** Says how far below the marked line another one is. */
function distance(below: number): Worded {
  if (below === 0) return { en: '', ko: '' };
  if (below === 1) return { en: ' on the next line', ko: '바로 아래의 ' };
  return { en: ` (${below} lines below)`, ko: `${below}줄 아래의 ` };
}

/** Tells a key from another of the same name. */
const PREVIOUS: Worded = { en: 'the previous ', ko: '앞의 ' };

/** Says how many further lines go with one. */
function following({ lines = '1' }: TextError['params']): Worded {
  const more = Number(lines) - 1;
  if (more === 0) return { en: '', ko: '' };
  return {
    en: `, with the next ${more === 1 ? 'line' : `${more} lines`},`,
    ko: `다음 ${more}줄과 함께 `,
  };
}

/** Words a change of indentation: which lines move, and how far. */
function movement({ by, lines, below = '0' }: TextError['params']): Worded {
  const [spaces, more, isLeft] = [Math.abs(Number(by)), Number(lines) - 1, Number(by) < 0];
  const { en, ko } = distance(Number(below));
  return {
    en: `“{{key}}”${en}{{following}} ${spaces} ${spaces === 1 ? 'space' : 'spaces'} to the ${isLeft ? 'left' : 'right'}`,
    ko: `${ko}{{key}}${more > 0 ? `부터 ${lines}줄을` : ' 줄을'} ${spaces}칸 ${isLeft ? '앞으로 당겨' : '더 들여써서'}`,
  };
}

/** Writes a word of the manifest, which the sentence may have in quotes. */
type Style = (word: string, isQuoted: boolean) => string;

const AS_TEXT: Style = (word, isQuoted) => (isQuoted ? `“${word}”` : word);
const AS_CODE: Style = (word) => `\`${literal(word) || '""'}\``;

function filled(text: Worded, params: TextError['params'], style: Style): Worded {
  const fill = (language: keyof Worded): string =>
    printable(
      text[language]
        .replace('{{moved}}', movement(params)[language])
        .replace('{{following}}', following(params)[language])
        .replace('{{previous}}', params['key'] === params['other'] ? PREVIOUS[language] : '')
        .replace(
          /“\{\{(\w+)\}\}(:?)”|\{\{(\w+)\}\}/g,
          (_, quoted?: string, colon?: string, bare?: string) => {
            const value = params[quoted ?? bare!] ?? '';
            const short = value.length > QUOTED_MAX ? `${value.slice(0, QUOTED_MAX)}…` : value;
            if (bare === 'reason') return language === 'ko' ? koreanReason(short) : short;
            return style(short + (colon ?? ''), quoted !== undefined);
          },
        ),
    );
  return { en: fill('en'), ko: josa(fill('ko')) };
}

function sentences({ code, params, also = [] }: TextError, style: Style): Worded {
  const all = [{ code, params }, ...also].map((one) => filled(ADVICE[one.code], one.params, style));
  return { en: all.map(({ en }) => en).join(' '), ko: all.map(({ ko }) => ko).join(' ') };
}

/** Returns the help for an error in a manifest's text, as plain text. */
export function manifestAdvice(error: TextError): Worded {
  return sentences(error, AS_TEXT);
}

/** Returns the help with markup. For a rule of validation, the catalog's sentence comes first. */
export function formattedAdvice(error: TextError): Worded {
  const isRule = error.code === 'invalid' || error.code === 'rejected';
  return (isRule && helpOnRule(error.message ?? '')) || sentences(error, AS_CODE);
}

/** Returns the label of the button that repairs an error, with markup. */
export function repairLabel({ code, params, also = [] }: TextError): Worded {
  return also.length > 0 ? FIX_ALL : filled(BUTTONS[code] ?? USE_WORD, params, literal);
}
