#!/usr/bin/env bash
# Sends an order with kcat and reads it. Arguments: kcat, bootstrap servers, protocol, CA file, mechanism, user, password, token URL.
set -euo pipefail

options=(-b "$2" -X "security.protocol=$3")
if [[ $3 == *SSL ]]; then
  options+=(-X "ssl.ca.location=$4")
fi
if [[ $5 == OAUTHBEARER ]]; then
  options+=(-X "sasl.mechanism=$5" -X sasl.oauthbearer.method=oidc -X "sasl.oauthbearer.token.endpoint.url=$8")
  options+=(-X "sasl.oauthbearer.client.id=$6" -X "sasl.oauthbearer.client.secret=$7")
elif [[ $3 == SASL_* ]]; then
  options+=(-X "sasl.mechanism=$5" -X "sasl.username=$6" -X "sasl.password=$7")
fi
echo "order 1" | "$1" "${options[@]}" -P -t orders
[[ $("$1" "${options[@]}" -G billing -X auto.offset.reset=earliest -X fetch.wait.max.ms=50 -c 1 orders) == "order 1" ]]
