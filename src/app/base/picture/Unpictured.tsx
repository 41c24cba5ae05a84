import { RichText } from '../kit/RichText.tsx';

/** Shows the sentence in place of a picture that has nothing to draw. Screen readers already have it as the caption. */
export function Unpictured({ sentence }: { readonly sentence: string }) {
  return (
    <p className="run-unpictured" aria-hidden>
      <RichText text={sentence} />
    </p>
  );
}
