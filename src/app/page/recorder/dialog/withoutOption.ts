interface Choices {
  readonly options: string[];
  readonly answer: number;
}

/** Removes an option of a question. Returns undefined for the correct one, since only the teacher can choose another. */
export function withoutOption({ options, answer }: Choices, index: number): Choices | undefined {
  if (index === answer) return undefined;
  return { options: options.toSpliced(index, 1), answer: answer > index ? answer - 1 : answer };
}
