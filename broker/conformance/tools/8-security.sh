# shellcheck shell=bash
# ACLs and delegation tokens.

prints 'Adding ACLs for resource' \
  kafka-acls --add --allow-principal User:carol --operation Read --operation Describe --topic secrets --group secrets
prints 'User:carol' kafka-acls --list --topic secrets
prints 'Adding ACLs' \
  kafka-acls --add --allow-principal User:carol --producer --topic team --resource-pattern-type prefixed \
  --transactional-id team
prints 'patternType=PREFIXED' kafka-acls --list --principal User:carol
omits '(?i)error' \
  kafka-acls --remove --force --allow-principal User:carol --operation Read --operation Describe --topic secrets \
  --group secrets
omits '(?i)error' kafka-acls --remove --force --topic team --resource-pattern-type prefixed --transactional-id team
echo 'security.protocol=PLAINTEXT' > client.properties
reports '(?i)Delegation Token requests are not allowed|not enabled|disabled' \
  kafka-delegation-tokens --create --max-life-time-period -1 --command-config client.properties \
  --renewer-principal User:x
