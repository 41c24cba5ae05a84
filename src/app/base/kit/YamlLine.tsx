import { lineParts } from '../../../clients/kubectl/manifest/lineParts.ts';

/** A line of YAML in the editor's colours. */
export function YamlLine({ text }: { text: string }) {
  const { lead, key, rest, comment } = lineParts(text);
  return (
    <>
      {lead}
      <span className="yaml-key">{key}</span>
      {rest}
      <span className="yaml-comment">{comment}</span>
    </>
  );
}
