// Runs the trials of src/security/reauthentication.ts with franz-go. Reads one trial per line, and
// prints its outcome.
package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		fmt.Println(trial(strings.Split(lines.Text(), "\t")))
	}
}

func trial(words []string) (outcome any) {
	defer func() {
		if failure := recover(); failure != nil {
			outcome = failure
		}
	}()
	ctx, name := context.Background(), words[0]
	count := must(strconv.Atoi(words[7]))
	producer := must(kgo.NewClient(options(words)...))
	defer producer.Close()
	check(producer.Ping(ctx))
	for sent := range count {
		time.Sleep(time.Duration(min(sent, 1)) * 100 * time.Millisecond)
		check(producer.ProduceSync(ctx, kgo.StringRecord("plain")).FirstErr())
	}
	client := must(kgo.NewClient(append(options(words), kgo.TransactionalID(name), kgo.ConsumerGroup(name),
		kgo.ConsumeTopics(name), kgo.FetchIsolationLevel(kgo.ReadCommitted()))...))
	defer client.Close()
	check(client.BeginTransaction())
	check(client.ProduceSync(ctx, kgo.StringRecord("last")).FirstErr())
	check(client.EndTransaction(ctx, kgo.TryCommit))
	for read := 0; read <= count; {
		fetches := client.PollFetches(ctx)
		check(fetches.Err())
		read += fetches.NumRecords()
	}
	return "ok"
}

func options(words []string) []kgo.Opt {
	config := &tls.Config{RootCAs: x509.NewCertPool()}
	config.RootCAs.AppendCertsFromPEM(must(os.ReadFile(words[5])))
	all := []kgo.Opt{kgo.SeedBrokers(words[1]), kgo.DefaultProduceTopic(words[0]), kgo.DialTLSConfig(config)}
	if words[2] == "SSL" {
		config.Certificates = []tls.Certificate{must(tls.LoadX509KeyPair(words[6], words[6]))}
		return all
	}
	user, secret := words[3], words[4]
	return append(all, kgo.SASL(map[string]sasl.Mechanism{
		"PLAIN":         plain.Auth{User: user, Pass: secret}.AsMechanism(),
		"SCRAM-SHA-256": scram.Auth{User: user, Pass: secret}.AsSha256Mechanism(),
		"SCRAM-SHA-512": scram.Auth{User: user, Pass: secret}.AsSha512Mechanism(),
		"OAUTHBEARER":   oauth.Auth{Token: secret}.AsMechanism(),
	}[words[2]]))
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
