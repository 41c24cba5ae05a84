import { englishWords, stem } from './english.ts';
import { guessTranslation, koreanWords, syllablePairs } from './korean.ts';
import { replacePhrases, synonymsOf } from './vocabulary.ts';

const QUERY_LENGTH_MAX = 300;
const SYNONYM_WEIGHT = 0.6;
const PREFIX_WEIGHT = 0.6;

/** An unknown Korean word is often a rare inflection of an unimportant verb. */
const PAIR_WEIGHT = 0.3;

/** Without such an ending, it is more likely the name of a tool, which is what the question is about. */
const VERB_ENDING = /[요다죠까데고서면지게니던려어아야져워여기]$/;

/** Words that appear in many titles but say little about the topic of a question. */
const VAGUE_TERMS = new Set(
  `one two three many more only once other another same never always still again now up out off put
  take give set keep run try look check add difference really`
    .split(/\s+/)
    .map(stem),
);
const VAGUE_WEIGHT = 0.5;

const PRODUCT_WORDS =
  /kubarium|simulator|\b(this|here|(student|slide|lesson|button|menu|screen|tab|browser)s?)\b|쿠바리움|시뮬레이터|여기|이거|학생|수강생|슬라이드|버튼|메뉴|화면|브라우저/i;

/** The words around a term that ask what it is, or what it is for. */
const ASKS_MEANING = [
  /\b(what(['’]?s| is| are)( the (point|purpose|role|job) of)?|what( exactly| does| do)|explain|define|meaning|(why|when)\b.*\b(use|need))\b/gi,
  /(뭐|뭔|뭘|뭡|무엇|무슨|어떤 ?(거|건|역할)|역할|개념|뜻|의미|용도|설명|하는 ?일|(왜|언제|어디에?다?) ?(필요|[써쓰씀]|사용|있))[가-힣 ]{0,9}[?.\s]*$|이?란[?\s]*$/g,
];

const COMPARES = /\b(vs|versus)\b|달라|다[르른름]|차이/i;

const SYMPTOM_WORDS =
  /^(why \w+ )?my\b|\b(errors?|slow|but|although|stuck|keeps|cannot|(ca|wo|does|is)n['’]?t)\b|[는인]데|(^| )[안못] |안[돼되됨]|자꾸|계속|에러|오류|느[려리린]/i;

/** One way in which a word of the query may appear in the index. */
export interface Variant {
  readonly term: string;
  readonly weight: number;
  /** Also matches longer terms and terms with a typo. */
  readonly isLoose?: boolean;
}

/** A word of the query. Only its best variant counts toward the score of an entry. */
export type Concept = readonly Variant[];

type IsIndexed = (term: string) => boolean;

function tidy(typed: string): string {
  return typed.trim().slice(0, QUERY_LENGTH_MAX).normalize('NFC');
}

function variants(terms: readonly string[], weight = 1): Concept {
  const first = VAGUE_TERMS.has(terms[0]!) ? weight * VAGUE_WEIGHT : weight;
  return terms.map((term, at) => ({ term, weight: at === 0 ? first : first * SYNONYM_WEIGHT }));
}

function englishConcepts(query: string, isIndexed: IsIndexed): readonly Concept[] {
  const words = englishWords(replacePhrases(query)).map((word): Concept => {
    const term = stem(word);
    const exact = variants([term, ...synonymsOf(term)]);
    const isKnown = exact.some((variant) => isIndexed(variant.term));
    if (isKnown && word !== query.toLowerCase()) return exact;
    const weight = isKnown ? PREFIX_WEIGHT : 1;
    return [...exact, ...[term, word].map((typed) => ({ term: typed, weight, isLoose: true }))];
  });
  // "roll back" also means rollback, and "not ready" also means NotReady.
  const compounds = [...query.toLowerCase().matchAll(/\b([a-z]{2,})[ -](?=([a-z]{2,}))/g)]
    .map(([, first, second]) => stem(`${first}${second}`))
    .filter((term) => term.length > 5 && isIndexed(term));
  return [...words, ...compounds.map((term) => variants([term]))];
}

function koreanConcepts(query: string, isIndexed: IsIndexed): readonly Concept[] {
  return koreanWords(query).map(({ word, english }) => {
    if (english) return english.flatMap((meaning) => variants(meaning));
    const pairs = syllablePairs(word);
    // In a sentence, a word of two syllables resembles too many terms: 가요 is not the start of 가용성.
    const isComplete = word !== query && (word.length < 3 || pairs.every(isIndexed));
    const [guessed] = isComplete ? [] : guessTranslation(word);
    if (guessed) return variants(guessed);
    const isName = word.length > 2 && !VERB_ENDING.test(word) && !pairs.some(isIndexed);
    return variants(pairs, isName ? 1 : PAIR_WEIGHT);
  });
}

/** Returns whether a question is about using Kubarium rather than about Kubernetes. */
export function asksAboutProduct(query: string): boolean {
  return PRODUCT_WORDS.test(query);
}

/** Returns whether a question describes something that went wrong, which is what experiments reproduce. */
export function reportsSymptom(query: string): boolean {
  return SYMPTOM_WORDS.test(tidy(query));
}

/** Returns the X of a question such as "What is X?" or "X가 뭔가요?" */
export function askedTerm(typed: string): string | undefined {
  const query = tidy(typed);
  const term = ASKS_MEANING.reduce((rest, words) => rest.replace(words, ''), query);
  return term === query || COMPARES.test(query) ? undefined : term;
}

/** Splits a question in Korean, English or both into the things that it asks about. */
export function readQuery(typed: string, isIndexed: IsIndexed): readonly Concept[] {
  const query = tidy(typed);
  const concepts = [...englishConcepts(query, isIndexed), ...koreanConcepts(query, isIndexed)];
  // A question such as "What is Kubernetes?" consists of stop words.
  if (concepts.length === 0 && /kub[ae]r|k8s|쿠버|쿠바/i.test(query))
    return [variants([asksAboutProduct(query) ? 'intro' : stem('orchestration')])];
  // The beginning of a word can be too short to count as one: 서비스 passes through 섭.
  const [begun] = concepts.length === 0 && /^[가-힣]+$/.test(query) ? guessTranslation(query) : [];
  if (begun) return [variants(begun)];
  return [...new Map(concepts.map((concept) => [concept[0]!.term, concept])).values()];
}
