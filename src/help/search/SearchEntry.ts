export type SearchLanguage = 'en' | 'ko';

export type Translated = Readonly<Record<SearchLanguage, string>>;

export type SearchKind =
  | 'experiment'
  | 'lesson'
  | 'paragraph'
  | 'lecture'
  | 'example'
  | 'manual'
  | 'error';

/** One of the questions that an experiment answers. Its URL opens it as the heading. */
export interface SearchCase extends Pick<SearchEntry, 'url' | 'title'> {
  /** Replaces the experiment's lead. */
  readonly text?: Translated;
  /** The title, other ways to ask it, and symptoms. */
  readonly questions: readonly string[];
}

/** Something that the search can find: an experiment, a lesson, an example, a paragraph, a slide or a section. */
export interface SearchEntry {
  readonly kind: SearchKind;
  /** Entries of the same page, such as the sections of a manual page, produce one result. */
  readonly page: string;
  /** Relative to the root of the site. */
  readonly url: string;
  /** Is set if the URL leads to a text in only one language. */
  readonly language?: SearchLanguage;
  readonly title: Partial<Translated>;
  /** The title of the course, lecture or page that contains the entry. */
  readonly context?: Partial<Translated>;
  /** The text that the snippet is taken from. */
  readonly text: Partial<Translated>;
  /** Ranks almost like the title, and is never shown. Commas separate the phrases of a paragraph. */
  readonly keywords?: string;
  /** The terms and comparisons that a paragraph explains. It is the first result for "What is …?" */
  readonly introduces?: readonly string[];
  /** The questions for which an experiment is the first result, beginning with its own. */
  readonly cases?: readonly SearchCase[];
  /** Ranks below the text, and is never shown, because it may contain the answer to a task. */
  readonly details?: string;
  /** Multiplies the score. The default is 1. */
  readonly weight?: number;
}
