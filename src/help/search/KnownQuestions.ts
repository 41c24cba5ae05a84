import type { SearchCase, SearchEntry } from './SearchEntry.ts';
import { indexTerms } from './snippet.ts';

/** The similarity from which an experiment counts as an answer. */
const ANSWERS_FROM = { short: 0.5, long: 0.38 };

/** From this many words on, a query is a sentence, which never matches as closely as a few terms do. */
const LONG_QUERY = 4;

/** A second experiment is also offered if it reaches this share of the first one's similarity. */
const RUNNER_UP = 0.85;

/** How much the closest question counts, compared with the words of all of an experiment's questions. */
const CLOSEST = 0.55;

/** A query that weighs less, such as "Pod", is too general to be fully answered by one experiment. */
const QUERY_WEIGHT_MIN = 4.5;

/** An experiment yields to a title that covers this much more of the query than all of its questions do. */
const RIVAL_LEAD = 0.12;

/** The same for its best single question, because many questions together contain most common words. */
const RIVAL_LEAD_OVER_ONE = 0.2;

/** How much a case's title adds. Otherwise, the case with the most phrases would usually win. */
const CASE_TITLE = 0.4;

/** An experiment yields to a paragraph whose headline overlaps this much with the query, and more than its own do. */
const PARAGRAPH = { from: 0.55, lead: 0.1 };

/** A paragraph's score is multiplied by a base, plus shares for how well its topic and its headline fit. */
const FIT = { base: 0.68, topic: 0.2, headline: 0.4 };

/** A word of the query. */
export interface AskedWord {
  /** How much it says about the topic. */
  readonly weight: number;
  /** The terms that match it, and how well, from 0 to 1. */
  readonly terms: ReadonlyMap<string, number>;
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Every keystroke compares the query with the same few thousand headlines and questions. */
const knownTerms = new Map<string, readonly string[]>();

function distinctTerms(text: string): readonly string[] {
  if (!knownTerms.has(text)) knownTerms.set(text, [...new Set(indexTerms(text))]);
  return knownTerms.get(text)!;
}

function topicTerms({ title, keywords }: SearchEntry): ReadonlySet<string> {
  return new Set(indexTerms([...Object.values(title), keywords].join(' ')));
}

/** Returns the share of the query that is covered, given how strongly each term is present. */
function coverage(words: readonly AskedWord[], presence: (term: string) => number): number {
  const covered = words.map(
    ({ weight, terms }) =>
      weight * Math.max(0, ...[...terms].map(([term, match]) => match * presence(term))),
  );
  return sum(covered) / Math.max(QUERY_WEIGHT_MIN, sum(words.map(({ weight }) => weight)));
}

function coveredBy(words: readonly AskedWord[], terms: ReadonlySet<string>): number {
  return coverage(words, (term) => Number(terms.has(term)));
}

/** Returns how typical a term is of an experiment. One question may mention it only in passing. */
function typicality(questions: readonly (readonly string[])[], term: string): number {
  return [0, 0.6, 0.8][questions.filter((question) => question.includes(term)).length] ?? 1;
}

/**
 * Finds the experiments that answer a query. A full-text score only adds up the words that match, so it
 * cannot tell that a question is about something else. Here, the words that do not match count too.
 */
export class KnownQuestions {
  readonly #experiments;
  /** The terms in the title and keywords of each entry. */
  readonly #titles: ReadonlyMap<SearchEntry, ReadonlySet<string>>;
  readonly #weightOf: (term: string) => number;

  constructor(entries: readonly SearchEntry[], weightOf: (term: string) => number) {
    this.#weightOf = weightOf;
    this.#titles = new Map(entries.map((entry) => [entry, topicTerms(entry)]));
    this.#experiments = entries.flatMap((entry) => {
      const questions = entry.cases?.flatMap((each) => each.questions.map(distinctTerms));
      return questions ? [{ entry, questions, terms: new Set(questions.flat()) }] : [];
    });
  }

  /** Returns up to two experiments, the best first. */
  answer(words: readonly AskedWord[]): readonly SearchEntry[] {
    const covers = (terms: ReadonlySet<string>) => coveredBy(words, terms);
    const rival = Math.max(...[...this.#titles.values()].map(covers));
    const similar = this.#experiments
      .filter(({ terms }) => covers(terms) + RIVAL_LEAD > rival)
      .filter(({ questions }) =>
        questions.some((question) => covers(new Set(question)) + RIVAL_LEAD_OVER_ONE > rival),
      )
      .map(({ entry, questions }) => ({ entry, similarity: this.#similarity(words, questions) }))
      .filter(
        ({ similarity }) =>
          similarity >= ANSWERS_FROM[words.length < LONG_QUERY ? 'short' : 'long'],
      )
      .sort((a, b) => b.similarity - a.similarity);
    return similar
      .slice(0, 2)
      .filter(({ similarity }) => similarity >= RUNNER_UP * similar[0]!.similarity)
      .map(({ entry }) => entry);
  }

  /** Returns a factor for a paragraph's score. Its story mentions many things that it does not explain. */
  fitOf(paragraph: SearchEntry, words: readonly AskedWord[]): number {
    const topic = coveredBy(words, this.#titles.get(paragraph)!);
    const headline = topic && this.#headlineOverlap(paragraph, words);
    return FIT.base + FIT.topic * topic + FIT.headline * headline;
  }

  /** Returns whether a paragraph is about a question that an experiment only lists among its search phrases. */
  isCloser(
    paragraph: SearchEntry,
    { cases = [] }: SearchEntry,
    words: readonly AskedWord[],
    isSymptom: boolean,
  ): boolean {
    // Experiments reproduce symptoms, so a paragraph must then fit better than each of their phrases.
    const margin = isSymptom ? 0 : PARAGRAPH.lead;
    const heading = Math.max(...cases.map((each) => this.#headlineOverlap(each, words)));
    const needed = Math.max(PARAGRAPH.from, heading + PARAGRAPH.lead);
    const listed = cases.flatMap(({ questions }) => questions.map(distinctTerms));
    const topic = coveredBy(words, this.#titles.get(paragraph)!);
    return (
      words.length > 1 &&
      this.#headlineOverlap(paragraph, words) >= needed &&
      listed.every((terms) => coveredBy(words, new Set(terms)) < topic + margin)
    );
  }

  /** Returns the case of an experiment that the query asks about. */
  closestCase({ cases = [] }: SearchEntry, words: readonly AskedWord[]): SearchCase | undefined {
    const similarities = cases.map(
      ({ title, questions }) =>
        this.#similarity(words, questions.map(distinctTerms)) +
        CASE_TITLE * this.#similarity(words, Object.values(title).map(distinctTerms)),
    );
    return cases[similarities.indexOf(Math.max(...similarities))];
  }

  #headlineOverlap(
    { title, keywords = '' }: Pick<SearchEntry, 'title' | 'keywords'>,
    words: readonly AskedWord[],
  ): number {
    const headlines = [...Object.values(title), ...keywords.split(', ')];
    // A phrase that is one word of a long question overlaps with it, but does not answer it.
    return Math.max(
      ...headlines
        .map(distinctTerms)
        .map((terms) => Math.sqrt(this.#overlap(words, terms) * coveredBy(words, new Set(terms)))),
    );
  }

  #similarity(words: readonly AskedWord[], questions: readonly (readonly string[])[]): number {
    const closest = Math.max(...questions.map((question) => this.#overlap(words, question)));
    const overall = coverage(words, (term) => typicality(questions, term));
    return CLOSEST * closest + (1 - CLOSEST) * overall;
  }

  /** Returns the geometric mean of how much of the query a question covers, and the reverse. */
  #overlap(words: readonly AskedWord[], question: readonly string[]): number {
    const covered = coverage(words, (term) => Number(question.includes(term)));
    if (!covered) return 0;
    const asked = question.map(
      (term) => this.#weightOf(term) * Math.max(...words.map(({ terms }) => terms.get(term) ?? 0)),
    );
    return Math.sqrt((covered * sum(asked)) / sum(question.map(this.#weightOf)));
  }
}
