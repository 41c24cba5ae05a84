import type { Functions } from '../../../../engine/go/template/templateValues.ts';
import { takes, TemplateLimit } from '../../../../engine/go/template/templateValues.ts';
import { ADDRESS_FUNCTIONS } from './addresses.ts';
import { DICT_FUNCTIONS } from './dicts.ts';
import { DOCUMENT_FUNCTIONS, yamlWriters } from './documents.ts';
import { ENCODING_FUNCTIONS } from './encodings.ts';
import { LIST_FUNCTIONS } from './lists.ts';
import { NUMBER_FUNCTIONS } from './numbers.ts';
import { PATTERN_FUNCTIONS } from './patterns.ts';
import type { Surroundings } from './secrets.ts';
import { secretFunctions } from './secrets.ts';
import { STRING_FUNCTIONS } from './strings.ts';
import { timeFunctions } from './times.ts';
import { VERSION_FUNCTIONS } from './versions.ts';

/** Helm has these too. A chart may name them, and fails when it calls one. */
const UNMODELLED = `buildCustomCert decryptAES derivePassword encryptAES fromToml genCAWithKey
  genSelfSignedCertWithKey genSignedCertWithKey`.split(/\s+/);

/** These have a twin whose name begins with `must`, and which does the same. */
const WITH_TWIN =
  `append chunk compact deepCopy first has initial last merge mergeOverwrite prepend push
  rest reverse slice toDate toRawJson toToml uniq without`.split(/\s+/);

function withTwins(all: Functions): Functions {
  const twins = WITH_TWIN.filter((name) => name in all).map(
    (name) => [`must${name[0]!.toUpperCase()}${name.slice(1)}`, all[name]!] as const,
  );
  return { ...all, ...Object.fromEntries(twins) };
}

const refusing = (name: string) =>
  takes('...any', () => {
    throw new TemplateLimit(`the template function ${name}`);
  });

/** The functions that Helm adds to Go's, as far as they need nothing but their arguments. */
export const PURE_FUNCTIONS = withTwins({
  ...ADDRESS_FUNCTIONS,
  ...DICT_FUNCTIONS,
  ...DOCUMENT_FUNCTIONS,
  ...ENCODING_FUNCTIONS,
  ...LIST_FUNCTIONS,
  ...NUMBER_FUNCTIONS,
  ...PATTERN_FUNCTIONS,
  ...STRING_FUNCTIONS,
  ...VERSION_FUNCTIONS,
  ...Object.fromEntries(UNMODELLED.map((name) => [name, refusing(name)])),
});

/** Returns the functions that need chance or the clock, or may warn. */
export function ambientFunctions(surroundings: Surroundings): Functions {
  return withTwins({
    ...secretFunctions(surroundings),
    ...timeFunctions(surroundings.now),
    ...yamlWriters(surroundings.warn),
  });
}
