interface Choices {
  readonly options: string[];
  readonly answer: number;
}

/** Removes an option of a question. The mark stays on its option, or goes to the first one. */
export function withoutOption({ options, answer }: Choices, index: number): Choices {
  const kept = answer > index ? answer - 1 : answer;
  return { options: options.toSpliced(index, 1), answer: answer === index ? 0 : kept };
}
