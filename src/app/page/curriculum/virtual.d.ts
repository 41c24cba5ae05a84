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

declare module 'virtual:syllabus' {
  type CourseFile = import('../../../course/lessons/course/CourseFile.ts').CourseFile;
  type Cover = import('../../../course/lessons/course/describeItem.ts').Cover;

  export const course: CourseFile;
  export const firstEdition: CourseFile;
  /** The lists of lessons that earlier releases showed. */
  export const formerCourses: readonly CourseFile[];
  export const items: readonly import('../../../course/lessons/course/Syllabus.ts').CourseItem[];
  /** The downloads of the lectures' covers, by item key. */
  export const covers: Readonly<Record<string, () => Promise<{ default: Cover }>>>;
}
