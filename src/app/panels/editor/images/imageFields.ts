/** An `image:` field in the text of a manifest. */
interface ImageField {
  readonly image: string;
  /** The offset of the image's name. */
  readonly at: number;
  readonly line: number;
}

const FIELD = /\n|#.*|(?<![\w./-])(image"?: *["']?)([\w./:@-]{1,300})/g;
const FIELDS_MAX = 100;

/** Finds the first images of a manifest without parsing it, so also while its YAML is broken. */
export function imageFields(text: string): readonly ImageField[] {
  const found: ImageField[] = [];
  let line = 1;
  for (const { 0: whole, 1: key, 2: image, index } of text.matchAll(FIELD)) {
    if (whole === '\n') line++;
    if (image && found.push({ image, at: index + key!.length, line }) === FIELDS_MAX) break;
  }
  return found;
}
