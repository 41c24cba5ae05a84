import type { ErrorTable } from './KnownError.ts';

/** Errors of the shell and its tools. */
export const SHELL_ERRORS: ErrorTable = {
  noCommand: {
    message: '…: command not found',
    pattern: /: command not found|sh: (?:\d+: )?\S+: not found/,
    en: 'The first word is not a program on this machine or in this container. Check its spelling. To set a variable, write `NAME=VALUE` without spaces.',
    ko: '첫 단어가 이 머신이나 컨테이너에 없는 명령입니다. 철자를 확인하세요. 변수는 공백 없이 `NAME=VALUE`로 설정합니다.',
  },
  placeholder: {
    message: 'syntax error near unexpected token …newline',
    pattern: /unexpected token .newline|bash: (?!cd:)[\w-]+: No such file/,
    en: 'If the command has a placeholder such as `<name>`, replace it, including the brackets. To the shell, `<` and `>` read and write files.',
    ko: '명령에 `<name>` 같은 자리 표시자가 있다면 꺾쇠까지 지우고 실제 값을 쓰세요. 셸에서 `<`와 `>`는 파일을 읽고 쓰는 기호입니다.',
  },
  shellSyntax: {
    message: 'syntax error near unexpected token …',
    pattern: /syntax error near unexpected|unexpected EOF while looking/,
    en: 'The shell cannot read this line. Close each quote, and put text that contains `(`, `;`, or `|` in single quotes.',
    ko: '셸이 해석할 수 없는 줄입니다. 따옴표의 짝을 맞추고, `(`, `;`, `|` 기호가 들어간 값은 작은따옴표로 감싸세요.',
  },
  noFile: {
    message: '…: No such file or directory',
    pattern: /: No such file or directory/,
    en: 'Nothing exists at this path. Check with `pwd` and `ls`. Your machine, each node, and each container have separate files.',
    ko: '없는 경로입니다. `pwd`와 `ls`로 확인하세요. 내 컴퓨터, 노드, 컨테이너의 파일은 서로 별개입니다.',
  },
  directory: {
    message: '…: Is a directory',
    pattern: /: Is a directory|omitting directory/,
    en: 'This is a directory. List it with `ls`, or add `-r` to copy or remove it.',
    ko: '파일이 아니라 디렉터리입니다. 내용은 `ls`로 보고, 복사하거나 지우려면 `-r`을 붙이세요.',
  },
  permission: {
    message: '…: Permission denied',
    pattern: /: Permission denied(?! \()/,
    en: "The file's permissions do not allow this. Check them with `ls -l`. To run a script, use `chmod +x FILE` first.",
    ko: '파일 권한이 없습니다. `ls -l`로 확인하세요. 스크립트를 실행하려면 먼저 `chmod +x FILE`이 필요합니다.',
  },
  notBase64: {
    message: 'base64: invalid input',
    pattern: /base64: invalid input/,
    en: "Decode only the value, without its key or quotes. Select it with `-o jsonpath='{.data.KEY}'`.",
    ko: "키와 따옴표는 빼고 값만 디코딩하세요. `-o jsonpath='{.data.KEY}'`로 값만 꺼낼 수 있습니다.",
  },
};
