import { suggestKey } from "@naru/config";
import { environmentVariable, optionalModule } from "@naru/runtime/node";
import { cachedValue } from "../sasl/cached-value.ts";
import { mskIamToken, type AwsCredentials } from "../sasl/msk-iam-token.ts";
import type { TokenLogin } from "../sasl/sasl-options.ts";
import { invalidSetting } from "./security-configs.ts";

const SDK = "@aws-sdk/credential-providers";
const REFRESH_BEFORE_EXPIRY_MS = 300_000;
/** The expiration is a time on Amazon's clock, which may be ahead of the local one. */
const EXPIRY_MARGIN_MS = 60_000;
/**
 * Captures the region of `b-1.x.c2.kafka.eu-west-1.amazonaws.com`, also for Serverless and China.
 */
const MSK_HOST = /\.([a-z]{2,4}(?:-[a-z]+)+-\d+)\.(?:amazonaws\.com(?:\.cn)?|(?:api|on)\.aws)\.?$/i;

/** The JAAS options of Amazon's library aws-msk-iam-auth. */
const roleOptions = [
  "awsRoleArn",
  "awsRoleSessionName",
  "awsRoleExternalId",
  "awsRoleAccessKeyId",
  "awsRoleSecretAccessKey",
  "awsRoleSessionToken",
  "awsStsRegion",
];
const supportedOptions = [...roleOptions, "awsProfileName"];
const ignoredOptions = [
  "awsAddDefaultProviders",
  "awsDebugCreds",
  "awsMaxRetries",
  "awsMaxBackOffTimeMs",
];

type JaasOptions = ReadonlyMap<string, string>;
type Provider = () => Promise<AwsCredentials & { readonly expiration?: { getTime(): number } }>;

/** The subset of the AWS SDK that this module uses. */
export type AwsSdk = Readonly<
  Record<
    "fromNodeProviderChain" | "fromIni" | "fromTemporaryCredentials",
    (init: object) => Provider
  >
>;

/** Access to the optional AWS SDK and to environment variables. */
export interface AwsSetup {
  readonly loadSdk: () => AwsSdk | undefined;
  readonly getEnv: (name: string) => string | undefined;
}

const defaultSetup: AwsSetup = {
  loadSdk: () => optionalModule(SDK, import.meta.url) as AwsSdk | undefined,
  getEnv: environmentVariable,
};

/** Returns IAM credentials for Amazon MSK, whose IAM listeners also accept OAUTHBEARER. */
export function mskIamLogin(
  options: JaasOptions,
  warn: (message: string) => void,
  setup = defaultSetup,
): TokenLogin {
  checkOptions(options, warn);
  const provider = providerOf(options, setup);
  const credentialsAt = cachedValue<AwsCredentials>({
    name: "the AWS credentials",
    expiryMarginMs: EXPIRY_MARGIN_MS,
    async fetch() {
      const value = await provider();
      const expiresAtMs = value.expiration?.getTime() ?? 0;
      return { value, expiresAtMs, refreshAtMs: expiresAtMs - REFRESH_BEFORE_EXPIRY_MS };
    },
  });

  return {
    mechanism: "OAUTHBEARER",
    token: async (runtime, broker, logger) => {
      const region = regionOf(broker?.host ?? "", setup);
      const credentials = await credentialsAt(runtime.clock, logger);
      return mskIamToken({ region, credentials })(runtime);
    },
  };
}

/** Rejects unknown options, because a misspelled one would silently select another identity. */
function checkOptions(options: JaasOptions, warn: (message: string) => void): void {
  for (const name of options.keys()) {
    if (ignoredOptions.includes(name)) warn(`sasl.jaas.config: the option ${name} is ignored.`);
    else if (!supportedOptions.includes(name)) {
      const nearest = suggestKey(name, supportedOptions);
      const hint = nearest === undefined ? "" : ` Did you mean ${nearest}?`;
      throw invalidOptions(`the option ${name} is not supported for IAM.${hint}`);
    } else if (roleOptions.includes(name) && !options.has("awsRoleArn")) {
      warn(`sasl.jaas.config: the option ${name} is ignored without awsRoleArn.`);
    }
  }
  if (options.has("awsProfileName") && options.has("awsRoleArn")) {
    throw invalidOptions(
      "set awsProfileName or awsRoleArn, not both. A profile can name a role_arn.",
    );
  }
}

function providerOf(options: JaasOptions, { loadSdk, getEnv }: AwsSetup): Provider {
  const [profile, RoleArn] = [options.get("awsProfileName"), options.get("awsRoleArn")];
  const sdk = loadSdk();
  if (sdk === undefined) {
    const keys = keysOf(
      ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"].map(getEnv),
    );
    const needsSdk = (profile ?? RoleArn ?? getEnv("AWS_PROFILE")) !== undefined;
    if (keys !== undefined && !needsSdk) return () => Promise.resolve(keys);
    throw invalidSetting(
      "sasl.mechanism",
      `IAM authentication needs the AWS SDK to find credentials. Run 'npm install ${SDK}' where Naru is installed.`,
    );
  }
  if (RoleArn !== undefined) {
    return sdk.fromTemporaryCredentials({
      params: {
        RoleArn,
        // A fixed name keeps the principal the same when MSK re-authenticates a connection.
        RoleSessionName: options.get("awsRoleSessionName") ?? "aws-msk-iam-auth",
        ExternalId: options.get("awsRoleExternalId"),
      },
      masterCredentials: keysOf(
        ["awsRoleAccessKeyId", "awsRoleSecretAccessKey", "awsRoleSessionToken"].map((name) =>
          options.get(name),
        ),
      ),
      clientConfig: options.has("awsStsRegion") ? { region: options.get("awsStsRegion") } : {},
    });
  }
  // Unlike Java, do not fall back to other credentials (another identity) if the profile fails.
  if (profile !== undefined) return sdk.fromIni({ profile });

  if (typeof sdk.fromNodeProviderChain !== "function") {
    throw invalidSetting(
      "sasl.mechanism",
      `the installed AWS SDK is too old for IAM authentication. Run 'npm install ${SDK}@3'.`,
    );
  }
  return sdk.fromNodeProviderChain({});
}

function keysOf([accessKeyId, secretAccessKey, sessionToken]: readonly (string | undefined)[]):
  | AwsCredentials
  | undefined {
  if (accessKeyId === undefined || secretAccessKey === undefined) return undefined;
  return { accessKeyId, secretAccessKey, sessionToken };
}

function regionOf(host: string, { getEnv }: AwsSetup): string {
  const region = MSK_HOST.exec(host)?.[1] ?? getEnv("AWS_REGION") ?? getEnv("AWS_DEFAULT_REGION");
  if (region !== undefined) return region.toLowerCase();
  throw new Error(`the host name ${host} contains no AWS region. Set AWS_REGION.`);
}

function invalidOptions(problem: string): Error {
  return invalidSetting("sasl.jaas.config", problem);
}
