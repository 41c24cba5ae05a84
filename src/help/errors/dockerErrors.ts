import type { ErrorTable } from './KnownError.ts';

/** Errors of docker. The patterns also cover the real Docker's wording, which people paste into Search. */
export const DOCKER_ERRORS: ErrorTable = {
  arguments: {
    message: 'requires … argument',
    pattern: /(?:this command|docker [\w ]+["']) requires (?:exactly |at least )?\d+ arg/,
    en: 'An argument is missing, or there is one too many. For example, `docker build -t NAME .` ends with a dot for the directory.',
    ko: '인자가 빠졌거나 너무 많습니다. 예를 들어 `docker build -t NAME .`은 끝에 디렉터리를 뜻하는 점이 필요합니다.',
  },
  noDockerfile: {
    message: 'Dockerfile: No such file or directory',
    pattern: /(?:Error: |open )\S*Dockerfile: [Nn]o such file/,
    en: 'The directory has no file named `Dockerfile`. Check with `ls`, or name the file with `-f`.',
    ko: '디렉터리에 `Dockerfile`이 없습니다. `ls`로 확인하거나 `-f`로 파일을 지정하세요.',
  },
  instruction: {
    message: 'dockerfile parse error on line …',
    pattern: /dockerfile parse error|unknown instruction: /,
    en: 'Each line needs an instruction, such as `COPY` or `RUN`, and its arguments. To continue a line, end it with a backslash.',
    ko: '줄마다 `COPY`, `RUN` 같은 명령어와 인자가 있어야 합니다. 다음 줄로 이어 쓰려면 끝에 백슬래시를 붙이세요.',
  },
  noStage: {
    message: 'no build stage in current context',
    pattern: /no build stage in current context/,
    en: 'Begin the Dockerfile with `FROM` and a base image.',
    ko: 'Dockerfile은 `FROM`과 베이스 이미지로 시작하세요.',
  },
  copySource: {
    message: '"/…": not found',
    pattern: /"\/[^"]*": not found|COPY failed: /,
    en: '`COPY` sees only the directory that you passed to `docker build`. Check the path, and that `.dockerignore` does not exclude it.',
    ko: '`COPY`는 `docker build`에 지정한 디렉터리 안의 파일만 복사합니다. 경로와 `.dockerignore`를 확인하세요.',
  },
  buildStep: {
    message: "The command '…' returned a non-zero code",
    pattern: /returned a non-zero code|did not complete successfully: exit code/,
    en: 'A `RUN` step failed, and the output above it says why. Code 127 means that the base image lacks the command.',
    ko: '`RUN` 단계가 실패했습니다. 이유는 그 위의 출력에 있습니다. 코드 127은 베이스 이미지에 그 명령이 없다는 뜻입니다.',
  },
  imageName: {
    message: 'invalid reference format',
    pattern: /invalid reference format/,
    en: 'Write an image as `name:tag`, with a lowercase name and no spaces.',
    ko: '이미지는 공백 없이 `name:tag`로 쓰고, 이름에는 소문자를 쓰세요.',
  },
  baseImage: {
    message: 'failed to resolve reference "…"',
    pattern: /failed to resolve (?:reference|source metadata)|pull access denied|manifest unknown/,
    en: 'The image could not be pulled. Check its name and tag, and run `docker login` if it is private.',
    ko: '이미지를 받지 못했습니다. 이름과 태그를 확인하고, 비공개 이미지라면 `docker login`을 실행하세요.',
  },
  localImage: {
    message: 'An image does not exist locally with the tag: …',
    pattern: /image does not exist locally|No such image/,
    en: 'No local image has this name and tag. List them with `docker images`, and add a name with `docker tag OLD NEW`.',
    ko: '이 이름과 태그의 로컬 이미지가 없습니다. `docker images`로 확인하고, `docker tag OLD NEW`로 이름을 붙이세요.',
  },
  pushDenied: {
    message: 'denied: requested access to the resource is denied',
    pattern: /requested access to the resource is denied|push access denied/,
    en: "Run `docker login`, and put your account in the image's name, as in `ACCOUNT/web:v1`.",
    ko: '`docker login`을 실행하고, `ACCOUNT/web:v1`처럼 이미지 이름에 내 계정을 넣으세요.',
  },
  containerTaken: {
    message: 'The container name "…" is already in use',
    pattern: /container name ".*" is already in use/,
    en: 'Even a stopped container keeps its name. Remove it with `docker rm -f NAME`, or choose another name.',
    ko: '중지된 컨테이너도 이름을 차지합니다. `docker rm -f NAME`으로 지우거나 다른 이름을 쓰세요.',
  },
  portTaken: {
    message: 'Bind for … failed: port is already allocated',
    pattern: /failed: port is already allocated|[Uu]nable to listen on (?:port|any)/,
    en: 'This local port is not available. Stop what uses it, or change the first number, as in `8081:80`.',
    ko: '이 로컬 포트는 쓸 수 없습니다. 포트를 쓰는 프로그램을 중지하거나 `8081:80`처럼 앞의 숫자를 바꾸세요.',
  },
  inUse: {
    message: 'cannot remove container "…": container is running',
    pattern: /stop the container before|conflict: unable to (?:delete|remove)/,
    en: 'It is still in use. Stop the container with `docker stop`, and remove containers before their image.',
    ko: '아직 사용 중입니다. `docker stop`으로 컨테이너를 중지하고, 이미지보다 컨테이너를 먼저 지우세요.',
  },
  noContainer: {
    message: 'No such container: …',
    pattern: /No such container/,
    en: 'Use a name or an ID from `docker ps -a`. The name of an image or a Pod does not work here.',
    ko: '`docker ps -a`에 나오는 이름이나 ID를 쓰세요. 이미지나 Pod의 이름은 쓸 수 없습니다.',
  },
};
