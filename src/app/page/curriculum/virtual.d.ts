declare module 'virtual:courses' {
  /** The built-in courses. `load` downloads the texts of the files. */
  const courses: readonly {
    readonly files: readonly string[];
    readonly load: () => Promise<{ default: Readonly<Record<string, string>> }>;
  }[];
  export default courses;
}

declare module 'virtual:experiment-list' {
  /** The built-in experiments that have a topic. */
  const experiments: readonly {
    readonly id: string;
    readonly question: Readonly<Record<string, string>>;
    readonly topic: string;
  }[];
  export default experiments;
}
