const anyOf = (...patterns: readonly RegExp[]): string =>
  `(?:${patterns.map(({ source }) => source).join('|')})`;

/** What chats and blogs write above and below a block of code. */
const LABEL = anyOf(
  /ya?ml|json|bash|shell|z?sh|powershell|console|(?:plain ?)?text|code(?: snippet)?/,
  /copy(?: to clipboard)?|copied!?|edit|download|wrap|collapse|content_copy|expand_less/,
  /use code with caution\.?|(?:chatgpt|you|copilot|gemini) said:|(?:chatgpt|나)의 말:/,
  /코드(?: 스니펫)?|복사(?:하기|됨)?|편집|수정|다운로드|复制(?:代码)?|编辑|コードをコピーする/,
);
const ONLY_LABELS = new RegExp(String.raw`^(?:${LABEL} *)+$|^[\w./-]+\.(?:ya?ml|json)$`, 'i');

/** A key such as `copyright` begins like a label, so a single label counts only before `apiVersion`. */
const LEADING_LABELS = new RegExp(
  String.raw`^(?:(?:${LABEL} *)+(?=apiVersion:)|[a-z]{0,10}(?:Copy ?code|Copy ?Edit|코드 복사|복사 ?편집) *)`,
  'i',
);

const PROMPTS = anyOf(
  /(?:\S+ ){0,4}\S*[$%❯➜λ](?: |$)/,
  /(?:\S+ )?\S*[^\s#]#(?: |$)|[/~]\S* #(?: |$)/,
  /(?:\(\S+\) )?(?:PS\b|[A-Z]:\\)[^>]*>/,
  /\S+@\S+ MINGW/,
  /\$(?:cat|kubectl) /,
  />+(?: (?:cat|kubectl) |$)/,
);
const PROMPT = new RegExp(`^${PROMPTS}`);
const COMMAND =
  /^(?:sudo )?(?:cat|tee|kubectl|k|oc|helm|minikube|microk8s|k3s|vim?|nano|echo|Get-Content) +[^\s=:]|^type \S+\.ya?ml$|\| *kubectl /;
const OUTPUT = /^[a-z][\w.]*\/\S+ (?:created|configured|unchanged)$/;

/** The usual last lines of a here-document, and both ends of PowerShell's here-string. */
const DELIMITER =
  /^(?:_*(?:EO[A-Z]{1,4}|END)_*\)?|(?:\$\w+ *= *)?@["']|["']@(?: *[|>].*)?|["'] *[|>].*)$/;

const SENTENCE = /^(?:\p{L}\S*(?: \S+){2,}|\S+ .*[가-힣])[.:!?]$/u;

/** Returns whether a line is only a chat's labels, or the name of a file. */
export const isLabel = (text: string): boolean => ONLY_LABELS.test(text);

/** Returns a line without the labels that were copied into its beginning. */
export const withoutLabels = (text: string): string => text.replace(LEADING_LABELS, '');

/** Returns whether a line is a prompt, the end of a here-document, or what kubectl answered. */
export const isOfShell = (text: string): boolean =>
  (PROMPT.test(text) && !/^["'{]/.test(text)) || DELIMITER.test(text) || OUTPUT.test(text);

/** Returns whether a line without a prompt is a command that shows, writes, or applies a manifest. */
export const isCommand = (text: string): boolean => COMMAND.test(text);

/** Returns whether a line has columns, as the output of `kubectl get` does. */
export const isTableRow = (text: string): boolean => /^\w[\w./-]* {3,}[^\s:]/.test(text);

/** Returns whether a line is a sentence, and no key with a value. */
export const isSentence = (text: string): boolean => !text.includes(': ') && SENTENCE.test(text);

/** Returns the word that ends the here-document which a command begins. */
export const delimiterOf = (command: string): string | undefined =>
  /(?<!<)<<-? *["'\\]?([A-Za-z_!][\w.-]*)/.exec(command)?.[1];
