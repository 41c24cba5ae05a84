import { Rewind } from 'lucide-react';

/** Marks a picture that shows the time before the fault. */
export function Flashback({ text }: { readonly text: string }) {
  return (
    <b className="flashback" data-id="scene/flashback">
      <Rewind size={22} fill="currentColor" />
      {text}
    </b>
  );
}
