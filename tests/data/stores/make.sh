#!/bin/bash
# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Makes this folder's throwaway keys and stores, and the seeds of fuzz_keystore, with keytool 21 and OpenSSL 3.5.
set -euo pipefail
data=$(dirname "$(realpath "$0")")
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cd "$work"

ec=(-newkey ec -pkeyopt ec_paramgen_curve:P-256)
leaf=(-CA issuer.pem -CAkey issuer.key -addext basicConstraints=CA:FALSE)
certify() {
    openssl req -x509 -noenc -not_before 20200101000000Z -not_after 21200101000000Z -subj "/CN=$1" \
        -keyout "$1.key" -out "$1.pem" "${@:2}" 2>/dev/null
}
certify root "${ec[@]}"
certify other "${ec[@]}"
certify issuer "${ec[@]}" -CA root.pem -CAkey root.key
certify ec "${ec[@]}" "${leaf[@]}"
certify rsa -newkey rsa:2048 "${leaf[@]}"
certify expired "${ec[@]}" "${leaf[@]}" -not_after 20210101000000Z
certify server "${ec[@]}" "${leaf[@]}" -addext extendedKeyUsage=serverAuth
cat root.pem other.pem issuer.pem >authorities.pem
cat authorities.pem ec.pem >unordered.pem

pack() { openssl pkcs12 -export -in "$1.pem" -inkey "$1.key" -name "$1" -certfile authorities.pem -passout pass:store-secret -out "${@:2}"; }
for name in ec rsa expired server other; do pack $name $name.p12; done
pack ec rc2.p12 -legacy -passout pass:pässwörd
pack ec empty-password.p12 -legacy -passout pass:
pack ec no-mac.p12 -nomac -certpbe aes-128-cbc
pack ec rc4.p12 -legacy -certpbe PBE-SHA1-RC4-128
openssl pkcs8 -topk8 -in ec.key -passout pass:key-secret -out pkcs8.key
openssl pkcs8 -topk8 -in ec.key -passout pass:key-secret -v1 PBE-SHA1-3DES -outform DER -out pkcs8.der
openssl ec -in ec.key -aes256 -passout pass:key-secret -out traditional.key

tool() { LC_ALL=C.UTF-8 keytool -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -noprompt "$@"; }
trust() { tool -importcert -file other.pem -storepass store-secret -keystore "$@"; }
import() { tool -importkeystore -srckeystore "$1" -srcstorepass store-secret -deststorepass store-secret -destkeystore "${@:2}"; }
trust trust.jks -storetype JKS
trust trust.p12
trust trust-open.p12 -J-Dkeystore.pkcs12.certProtectionAlgorithm=NONE -J-Dkeystore.pkcs12.macAlgorithm=NONE
import rsa.p12 key-password.jks -deststoretype JKS -srcalias rsa -destkeypass kéy-secret
import rsa.p12 java8.p12 -J-Dkeystore.pkcs12.legacy
cp trust.jks both.jks
import ec.p12 both.jks
import both.jks both.p12
for name in expired server other ec; do import $name.p12 several.p12; done
cp ./*.jks {ec,rc2,rc4,empty-password,no-mac,trust,trust-open,java8,both,several}.p12 unordered.pem \
    {expired,pkcs8,traditional}.key pkcs8.der "$data"

corpus=$data/../../fuzz/corpus/keystore
cp both.jks trust-open.p12 "$corpus"
pack ec "$corpus/aes.p12" -iter 2
pack ec "$corpus/aes-no-mac.p12" -iter 2 -nomac -certpbe aes-128-cbc
pack ec "$corpus/rc2.p12" -legacy -iter 2 -nomac -certpbe PBE-SHA1-RC2-40
pack ec "$corpus/plain.p12" -nomac -keypbe NONE
openssl ec -in ec.key -des3 -passout pass:store-secret | cat - ec.pem >"$corpus/traditional.pem"
