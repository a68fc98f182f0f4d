/// The conventions that S3 and the issuers of its credentials share with the AWS SDKs: settings from variables and
/// profiles ([AwsSettings]), and signed requests through proxies ([AwsHttp]).
///
/// The classes see only the environment that they are given, which includes the home directory. No message and no
/// `toString` contains a secret.
@NullMarked
package io.murmur.backup.aws;

import org.jspecify.annotations.NullMarked;
