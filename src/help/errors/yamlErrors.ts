import type { ErrorTable } from './KnownError.ts';

/** Errors of a manifest that cannot be parsed or decoded. */
export const YAML_ERRORS: ErrorTable = {
  tabs: {
    message: 'found character that cannot start any token',
    pattern: /cannot start any token|found a tab character/,
    en: 'Indent with spaces, because YAML does not allow tabs. Put a value that begins with a symbol such as `@` in quotes.',
    ko: 'YAML은 탭을 허용하지 않으므로 공백으로 들여쓰세요. `@` 같은 기호로 시작하는 값은 따옴표로 감싸세요.',
  },
  colon: {
    message: 'mapping values are not allowed in this context',
    pattern: /mapping values are not allowed/,
    en: 'This line may be indented too far, or the line above may lack a colon and a space. Quote a value that contains a colon.',
    ko: '이 줄을 너무 깊이 들여썼거나 윗줄에 콜론과 공백이 빠졌을 수 있습니다. 콜론이 들어간 값은 따옴표로 감싸세요.',
  },
  noColon: {
    message: "could not find expected ':'",
    pattern: /could not find expected ':'/,
    en: 'A key needs a colon and a space, as in `name: web`. Check the line above the reported one too.',
    ko: '`name: web`처럼 키 뒤에는 콜론과 공백이 필요합니다. 메시지에 나온 줄의 윗줄도 확인하세요.',
  },
  indentation: {
    message: 'did not find expected key',
    pattern: /did not find expected (?:key|'-')/,
    en: 'Keys at the same level must begin in the same column, and so must the items of a list. Check the indentation near this line.',
    ko: '같은 수준의 키나 목록 항목은 같은 열에서 시작해야 합니다. 이 줄 근처의 들여쓰기를 확인하세요.',
  },
  unclosed: {
    message: 'found unexpected end of stream',
    pattern: /found unexpected end of stream|did not find expected ','/,
    en: 'A quote or a bracket is not closed, or a comma is missing. It can be above the reported line.',
    ko: '닫지 않은 따옴표나 괄호가 있거나 쉼표가 빠졌습니다. 메시지에 나온 줄보다 위에 있을 수도 있습니다.',
  },
  yaml: {
    message: 'error converting YAML to JSON',
    pattern: /error parsing \S+:|error converting YAML/,
    en: 'This is not valid YAML. Check the indentation, colons, and quotes near this line.',
    ko: 'YAML 문법 오류입니다. 이 줄 근처의 들여쓰기, 콜론, 따옴표를 확인하세요.',
  },
  unknownField: {
    message: 'strict decoding error: unknown field "…"',
    pattern: /unknown field|duplicate field/,
    en: 'A field is unknown, misplaced, or duplicated. Check its spelling and indentation.',
    ko: '이 위치에 없는 필드이거나 중복된 필드입니다. 철자와 들여쓰기를 확인하세요.',
  },
  notString: {
    message: 'cannot unmarshal number into Go struct field … of type string',
    pattern: /cannot unmarshal (?:number|bool) into .* of type string/,
    en: 'This field takes a string. Put a number or a word such as `true` in quotes, as in `value: "8080"`.',
    ko: '문자열을 받는 필드입니다. 숫자나 `true` 같은 값은 `value: "8080"`처럼 따옴표로 감싸세요.',
  },
  notNumber: {
    message: 'cannot unmarshal string into Go struct field … of type int32',
    pattern: /cannot unmarshal string into .* of type int\d/,
    en: 'This field takes a whole number, without quotes or a unit.',
    ko: '정수를 받는 필드입니다. 따옴표와 단위 없이 쓰세요.',
  },
  notList: {
    message: 'cannot unmarshal object into Go struct field … of type []…',
    pattern: /cannot unmarshal (?:object|string) into .* of type \[\](?!uint8)/,
    en: 'This field takes a list. Begin each item with a hyphen and a space, even if there is only one.',
    ko: '목록을 받는 필드입니다. 항목이 하나뿐이어도 하이픈과 공백으로 시작하세요.',
  },
  quantity: {
    message: 'quantities must match the regular expression',
    pattern: /quantities must match|unable to parse quantity/,
    en: 'Write a size as `512Mi` or `1Gi`, not with `MB` or `GB`. Write CPU as `500m` or `1`.',
    ko: '용량은 `MB`, `GB` 대신 `512Mi`, `1Gi`처럼 쓰고, CPU는 `500m`이나 `1`처럼 쓰세요.',
  },
  base64: {
    message: 'illegal base64 data at input byte …',
    pattern: /illegal base64 data/,
    en: "The values in a Secret's `data` must be base64. To write plain text, use `stringData` instead.",
    ko: 'Secret의 `data`에는 base64로 인코딩한 값을 넣어야 합니다. 평문을 쓰려면 `stringData`에 넣으세요.',
  },
  type: {
    message: 'cannot unmarshal … into Go struct field …',
    pattern: /cannot unmarshal|cannot be handled as|unrecognized type/,
    en: 'A value has the wrong type or format. Quote strings, but not numbers. Start each list item with `-`.',
    ko: '값의 타입이나 형식이 다릅니다. 숫자는 따옴표 없이, 문자열은 따옴표로, 목록은 `-`로 쓰세요.',
  },
  gatewayAddon: {
    message: 'Gateway API is an add-on',
    pattern: /Gateway API is an add-on/,
    en: 'The Gateway API add-on is not installed in this cluster yet.',
    ko: 'Gateway API는 애드온이며, 이 클러스터에는 아직 없습니다.',
  },
  noKind: {
    message: 'error validating data: kind not set',
    pattern: /(?:apiVersion|kind) not set|invalid object to validate|Object 'Kind' is missing/,
    en: 'Every manifest needs `apiVersion` and `kind` at the top level. Check their capitalization, and that this file is a manifest.',
    ko: '매니페스트의 최상위에는 `apiVersion`과 `kind`가 있어야 합니다. 대소문자가 맞는지, 매니페스트 파일이 맞는지 확인하세요.',
  },
  kind: {
    message: 'no matches for kind "…" in version "…"',
    pattern: /no matches for kind|ensure CRDs are installed|resource mapping not found/,
    en: 'Check `apiVersion` and `kind`. Run `kubectl api-resources` to list the valid values. If the kind belongs to an operator, apply its CustomResourceDefinition first.',
    ko: '`apiVersion`과 `kind`를 확인하세요. `kubectl api-resources`로 목록을 볼 수 있습니다. 오퍼레이터가 쓰는 종류라면 CustomResourceDefinition을 먼저 적용하세요.',
  },
  emptyName: {
    message: 'resource name may not be empty',
    pattern: /resource name may not be empty|name or generateName is required/,
    en: 'The object needs a name. In a manifest, set `metadata.name`: a `name`, indented below `metadata`.',
    ko: '오브젝트에 이름이 없습니다. 매니페스트에서는 `metadata` 아래에 `name`을 들여써서 `metadata.name`을 지정하세요.',
  },
};
