/** An `image:` field in the text of a manifest. */
export interface ImageField {
  readonly image: string;
  /** The offset of the image's name. */
  readonly at: number;
}

const FIELD = /#.*|(?<![\w./-])(image"?: *["']?)([\w./:@-]{1,300})/g;
const FIELDS_MAX = 100;

/** Finds the first images of a manifest without parsing it, so also while its YAML is broken. */
export function imageFields(text: string): readonly ImageField[] {
  const found: ImageField[] = [];
  for (const { 1: key, 2: image, index } of text.matchAll(FIELD)) {
    if (image && found.push({ image, at: index + key!.length }) === FIELDS_MAX) break;
  }
  return found;
}
