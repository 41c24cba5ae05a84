import type { FormEvent } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import type { Field, Form, Line, Part } from './readPage.ts';
import { followLink, submitForm } from './sending.ts';

/** A control that is named like a property of its form, such as `action`, would replace that. */
const NAME_PREFIX = 'field:';

const ELEMENTS = { title: 'h3', heading: 'h4', paragraph: 'p', footer: 'small' } as const;

/** The element that was used is about to go. */
function keepFocus(used: Element): void {
  used.closest<HTMLElement>('.browser-page')?.focus({ preventScroll: true });
}

function Control({ field, label }: { readonly field: Field; readonly label: string }) {
  const { t } = useTranslation('request');
  const { is, value, options, isChecked } = field;
  const name = field.name === '' ? undefined : NAME_PREFIX + field.name;
  const common = { name, 'aria-label': label || field.label || field.name, autoComplete: 'off' };
  switch (is) {
    case 'submit':
      return (
        <Button look="primary" type="submit" {...{ name, value }}>
          {field.label || t('page.submit')}
        </Button>
      );
    case 'hidden':
      return <input type="hidden" {...{ name, value }} />;
    case 'checkbox':
    case 'radio':
      return <input {...common} type={is} value={value} defaultChecked={isChecked} />;
    case 'select':
      return (
        <select {...common} defaultValue={value}>
          {options!.map((option, n) => (
            <option key={n} value={option.value}>
              {option.label}
            </option>
          ))}
        </select>
      );
    case 'lines':
      return <textarea {...common} rows={3} placeholder={field.label} defaultValue={value} />;
    case 'line':
      return <input {...common} type="text" placeholder={field.label} defaultValue={value} />;
    // The real browser would fill a real password field from its password manager, so CSS masks this one.
    case 'password':
      return (
        <input
          {...common}
          type="text"
          className="browser-password"
          autoCapitalize="none"
          spellCheck={false}
          placeholder={field.label}
          defaultValue={value}
        />
      );
  }
}

/** A box to tick has its label after it, and any other control before it. */
function labelAt(parts: readonly Part[], n: number): string {
  const beside = parts[/checkbox|radio/.test(parts[n]!.is) ? n + 1 : n - 1];
  return beside?.is === 'text' ? beside.text.trim() : '';
}

function PageLine({ line: { is, parts }, address }: { line: Line; address: string }) {
  const Element = ELEMENTS[is];
  return (
    <Element>
      {parts.map((part, n) => {
        if (part.is !== 'text') return <Control key={n} field={part} label={labelAt(parts, n)} />;
        const { text, href } = part;
        if (href === undefined) return text;
        // An anchor could be opened in the real browser.
        return (
          <Button
            key={n}
            look="link"
            title={href}
            onClick={({ currentTarget }) => {
              keepFocus(currentTarget);
              void followLink(address, href);
            }}
          >
            {text}
          </Button>
        );
      })}
    </Element>
  );
}

/** HTML sends every line break of a form in this way. */
const withCrlf = (text: string): string => text.replace(/\r\n?|\n/g, '\r\n');

function valuesOf({ currentTarget, nativeEvent }: FormEvent<HTMLFormElement>): URLSearchParams {
  const button = (nativeEvent as SubmitEvent).submitter as HTMLButtonElement | null;
  const entries = [...new FormData(currentTarget)];
  if (button?.name) entries.push([button.name, button.value]);
  return new URLSearchParams(
    entries.map(([name, value]) => [
      withCrlf(name.slice(NAME_PREFIX.length)),
      withCrlf(value as string),
    ]),
  );
}

interface Props {
  readonly blocks: readonly (Line | Form)[];
  /** The page's own address. */
  readonly address: string;
}

/** The text, links and forms of a page, drawn with our own elements. */
export function PageBlocks({ blocks, address }: Props) {
  return blocks.map((block, n) =>
    block.is === 'form' ? (
      <form
        key={n}
        onSubmit={(e) => {
          e.preventDefault();
          keepFocus(e.currentTarget);
          void submitForm(address, block, valuesOf(e));
        }}
      >
        <PageBlocks blocks={block.lines} address={address} />
      </form>
    ) : (
      <PageLine key={n} line={block} address={address} />
    ),
  );
}
