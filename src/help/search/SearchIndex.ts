import MiniSearch from 'minisearch';
import type { ErrorSource, KnownError } from '../errors/KnownError.ts';
import { plainText } from '../../protocol/markup.ts';
import { askedError } from './askedError.ts';
import { Definitions, EXACT } from './Definitions.ts';
import { isLikelyTypo } from './english.ts';
import type { AskedWord } from './KnownQuestions.ts';
import { KnownQuestions } from './KnownQuestions.ts';
import type { Concept, Variant } from './readQuery.ts';
import { askedTerm, asksAboutProduct, readQuery, reportsSymptom } from './readQuery.ts';
import type {
  SearchCase,
  SearchEntry,
  SearchKind,
  SearchLanguage,
  Translated,
} from './SearchEntry.ts';
import type { SnippetPart } from './snippet.ts';
import { indexTerms, makeSnippet } from './snippet.ts';

const RESULTS_MAX = 12;

/** Results that score less than this share of the best one are left out. */
const CUTOFF = 0.25;

const BOOSTS = { title: 1.6, keywords: 1.5, context: 0.3, text: 0.8, questions: 0.5, details: 0.5 };

/** The score at which a word counts half. Matching one more word then beats repeating the same one. */
const SATURATION = 9;

/** How much a word counts if it appears only in another section of the same page. */
const ELSEWHERE = 0.35;

/** How much the manual is favored for a question about Kubarium itself. */
const MANUAL_BOOST = 1.3;

/** How much a section counts if it is not in the reader's language. */
const OTHER_LANGUAGE = 0.94;

/** A section in the reader's language is shown if it scores this share of the page's best section. */
const OWN_LANGUAGE = 0.6;

/** How much a word says about the topic of a question if it appears only in running text. */
const INCIDENTAL = 0.4;
const TOPIC_FIELDS = new Set(['title', 'keywords', 'questions']);

/** How much an experiment counts if none of its questions is the one asked. Together, they have most common words. */
const OTHER_QUESTION = 0.8;

/** The best paragraph answers at once, whereas a lesson has to be worked through. */
const PARAGRAPHS = { best: 1.12, other: 0.7 };

/** A result is weak if it covers less of the query. A word that is only in its running text counts in part. */
const GOOD_FROM = 0.5;
const IN_TEXT = 0.6;

/** A word that no entry has is probably the topic, so missing it counts more. */
const UNKNOWN_WORD = 1.5;

/** What the search shows for a page. */
export interface SearchResult {
  readonly kind: SearchKind;
  readonly title: string;
  /** The course, lecture or page that contains the result, or ''. */
  readonly context: string;
  readonly snippet: readonly SnippetPart[];
  /** The language of these texts. Most of the manual is only in English. */
  readonly language: SearchLanguage;
  /** Relative to the root of the site. */
  readonly url: string;
  /** It shares some words with the query, but is probably about something else. */
  readonly isWeak: boolean;
}

interface Scored {
  readonly entry: SearchEntry;
  readonly score: number;
}

/** The scores for one word of the query. */
interface Matches extends AskedWord {
  readonly entries: ReadonlyMap<SearchEntry, number>;
  readonly pages: ReadonlyMap<string, number>;
  /** The entries that have the word in their title, keywords or questions. */
  readonly about: ReadonlySet<SearchEntry>;
}

function inAllLanguages(text: Partial<Translated> = {}): string {
  return Object.values(text).join(' ');
}

function keepHighest<K>(scores: Map<K, number>, key: K, score: number): void {
  scores.set(key, Math.max(score, scores.get(key) ?? 0));
}

function totalScore(entry: SearchEntry, matches: readonly Matches[]): number {
  const scores = matches.map(({ entries, pages }) =>
    Math.max(entries.get(entry) ?? 0, ELSEWHERE * (pages.get(entry.page) ?? 0)),
  );
  return (entry.weight ?? 1) * scores.reduce((sum, score) => sum + score, 0);
}

/** Raises the best paragraph and lowers the others, so that a lesson and the manual are offered too. */
function withVariety(ranked: readonly Scored[], best: SearchEntry | undefined): readonly Scored[] {
  return ranked
    .map(({ entry, score }) => ({
      entry,
      score:
        score * (entry.kind === 'paragraph' ? PARAGRAPHS[entry === best ? 'best' : 'other'] : 1),
    }))
    .sort((a, b) => b.score - a.score);
}

/** Returns one entry for each page, with the best page first. */
function bestOfPages(ranked: readonly Scored[], language: SearchLanguage): readonly SearchEntry[] {
  const relevant = ranked.filter(({ score }) => score >= CUTOFF * ranked[0]!.score);
  return [...new Set(relevant.map(({ entry }) => entry.page))].slice(0, RESULTS_MAX).map((page) => {
    const sections = ranked.filter(({ entry }) => entry.page === page);
    const best = sections[0]!;
    const own = sections.find(({ entry }) => entry.language === language);
    const isEnough = own && (language === 'en' || own.score >= OWN_LANGUAGE * best.score);
    return (isEnough ? own : best).entry;
  });
}

/** Returns how much of the query an entry has. Words scattered over an experiment's questions count as running text. */
function coveredShare(entry: SearchEntry, matches: readonly Matches[]): number {
  let [covered, all] = [0, 0];
  for (const { weight, entries, about } of matches) {
    all += weight * (entries.size > 0 ? 1 : UNKNOWN_WORD);
    if (entries.has(entry)) covered += weight * (about.has(entry) && !entry.cases ? 1 : IN_TEXT);
  }
  return covered / all;
}

function presentError(known: KnownError, language: SearchLanguage): SearchResult {
  return {
    kind: 'error',
    title: known.message,
    context: '',
    snippet: [{ text: plainText(known[language]), isMatch: false }],
    language,
    url: `docs/errors${language === 'ko' ? '.ko' : ''}.html#${known.id}`,
    isWeak: false,
  };
}

function present(entry: SearchEntry, reader: SearchLanguage, terms: Set<string>) {
  const language = entry.language ?? reader;
  return {
    kind: entry.kind,
    title: entry.title[language] ?? '',
    context: entry.context?.[language] ?? '',
    snippet: makeSnippet(entry.text[language] ?? '', terms),
    language,
    url: entry.url.replace(/^\?/, `?lang=${language}&`),
  };
}

/** One full-text index of everything that can be found, for questions in Korean and English. */
export class SearchIndex {
  private readonly entries: readonly SearchEntry[];
  private readonly questions: KnownQuestions;
  private readonly definitions: Definitions;
  /** The number of entries that have each term. */
  private readonly counts = new Map<string, number>();
  private readonly index = new MiniSearch({
    fields: Object.keys(BOOSTS),
    tokenize: indexTerms,
    searchOptions: { boost: BOOSTS, tokenize: (term) => [term], bm25: { k: 1.2, b: 0.4, d: 0.2 } },
  });

  private constructor(entries: readonly SearchEntry[]) {
    this.entries = entries;
    this.definitions = new Definitions(entries);
    this.questions = new KnownQuestions(entries, (term) => this.rarity(this.count(term)));
  }

  /** Indexes the entries in batches, so that the user can keep typing. */
  static async build(entries: readonly SearchEntry[]): Promise<SearchIndex> {
    const search = new SearchIndex(entries);
    const documents = entries.map((entry, id) => ({
      ...entry,
      id,
      title: inAllLanguages(entry.title),
      context: inAllLanguages(entry.context),
      text: inAllLanguages(entry.text),
      questions: entry.cases?.flatMap(({ questions }) => questions).join(' '),
    }));
    await search.index.addAllAsync(documents, { chunkSize: 60 });
    return search;
  }

  /** Returns the best results for a query, in the reader's language where possible. */
  find(
    query: string,
    language: SearchLanguage,
    isHelpAllowed: (source: ErrorSource) => boolean = () => true,
  ): readonly SearchResult[] {
    const pages = this.findPages(query, language);
    const known = askedError(query);
    if (!known || !isHelpAllowed(known.source)) return pages;
    const good = pages.filter(({ isWeak }) => !isWeak);
    // A picture of a symptom explains more than one line can.
    const at = Number(known.source === 'cluster' && this.isAbout(good[0], known));
    return good.toSpliced(at, 0, presentError(known, language)).slice(0, RESULTS_MAX);
  }

  /** Returns whether a result is an experiment or a paragraph that has an error as its topic. */
  private isAbout(result: SearchResult | undefined, { pattern }: KnownError): boolean {
    return this.entries
      .flatMap(({ kind, title, keywords = '', cases = [] }): readonly Omit<SearchCase, 'url'>[] =>
        kind === 'paragraph' ? [{ title, questions: [inAllLanguages(title), keywords] }] : cases,
      )
      .filter(({ title }) => result && title[result.language] === result.title)
      .some(({ questions }) => questions.some((question) => pattern.test(question)));
  }

  private matchAll(query: string): readonly Matches[] {
    return readQuery(query, (term) => this.count(term) > 0).map((concept) => this.match(concept));
  }

  private findPages(query: string, language: SearchLanguage): readonly SearchResult[] {
    const matches = this.matchAll(query);
    const answers = this.questions.answer(matches);
    const manualBoost = asksAboutProduct(query) ? MANUAL_BOOST : 1;
    const ranked = this.entries
      .filter((entry) => matches.some(({ entries }) => entries.has(entry)))
      .map((entry) => ({
        entry,
        score:
          totalScore(entry, matches) *
          (entry.cases && !answers.includes(entry) ? OTHER_QUESTION : 1) *
          (entry.kind === 'paragraph' ? this.questions.fitOf(entry, matches) : 1) *
          (entry.kind === 'manual' ? manualBoost : 1) *
          ((entry.language ?? language) === language ? 1 : OTHER_LANGUAGE),
      }))
      .sort((a, b) => b.score - a.score);
    const terms = new Set(matches.flatMap((match) => [...match.terms.keys()]));
    const paragraph = ranked.find(({ entry }) => entry.kind === 'paragraph')?.entry;
    const best = bestOfPages(withVariety(ranked, paragraph), language);
    const isCloser =
      paragraph &&
      answers[0] &&
      this.questions.isCloser(paragraph, answers[0], matches, reportsSymptom(query));
    const first = [
      // Someone who types the whole title of a lesson is looking for that lesson.
      ...best.filter(({ kind, title }) => kind === 'lesson' && title[language] === query),
      ...this.definitions.find(this.matchAll(askedTerm(query) ?? '')),
      ...(isCloser ? [paragraph] : []),
      ...answers,
      ...(asksAboutProduct(query) ? [] : this.definitions.find(matches, EXACT)),
    ];
    // An experiment that does not know the question only shares words with it.
    const answering = paragraph && coveredShare(paragraph, matches) >= GOOD_FROM ? [paragraph] : [];
    const rest = best.flatMap((entry) =>
      entry.cases && !answers.includes(entry) ? [...answering, entry] : entry,
    );
    return [...new Set([...first, ...rest])]
      .map((entry) => ({
        ...present({ ...entry, ...this.questions.closestCase(entry, matches) }, language, terms),
        isWeak: !first.includes(entry) && coveredShare(entry, matches) < GOOD_FROM,
      }))
      .sort((a, b) => Number(a.isWeak) - Number(b.isWeak))
      .slice(0, RESULTS_MAX);
  }

  private count(term: string): number {
    if (!this.counts.has(term)) this.counts.set(term, this.index.search(term).length);
    return this.counts.get(term)!;
  }

  private rarity(count: number): number {
    return Math.log(1 + this.entries.length / (count + 8));
  }

  private lookUp({ term, isLoose }: Variant) {
    if (!isLoose) return this.index.search(term);
    const weights = { prefix: 1, fuzzy: 1 };
    const typosMax = term.length < 4 ? 0 : 2;
    for (let fuzzy = 0; fuzzy <= typosMax; fuzzy++) {
      const hits = this.index
        .search(term, { prefix: true, fuzzy, weights })
        .filter(({ terms }) => terms.some((found) => isLikelyTypo(term, found, fuzzy)));
      if (hits.length > 0) return hits;
    }
    return [];
  }

  private match(concept: Concept): Matches {
    const entries = new Map<SearchEntry, number>();
    const pages = new Map<string, number>();
    const terms = new Map<string, number>();
    const { weight } = concept[0]!;
    let hitsMin = 0;
    const about = new Set<SearchEntry>();
    for (const variant of concept) {
      const hits = this.lookUp(variant);
      // A rare synonym must not count more than the word that was typed.
      hitsMin ||= hits.length;
      const rarity = this.rarity(Math.max(hits.length, hitsMin));
      for (const hit of hits) {
        const entry = this.entries[hit.id as number]!;
        const score = (variant.weight * rarity * hit.score) / (hit.score + SATURATION);
        keepHighest(entries, entry, score);
        const fields = Object.values(hit.match).flat();
        if (fields.some((field) => TOPIC_FIELDS.has(field))) about.add(entry);
        keepHighest(pages, entry.page, score);
        for (const term of hit.terms)
          keepHighest(terms, term, Math.min(1, variant.weight / weight));
      }
    }
    // An unknown word is often the name of a tool that no experiment covers.
    const share = about.size > 0 || hitsMin === 0 ? 1 : INCIDENTAL;
    return { entries, pages, about, terms, weight: weight * share * this.rarity(hitsMin) };
  }
}
