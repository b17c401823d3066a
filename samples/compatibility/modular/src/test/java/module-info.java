// docs: module
open module com.example.orders {
    requires io.tidemark;
    requires io.tidemark.chaos;
    requires io.tidemark.junit5;
    requires kafka.clients;
    requires org.assertj.core;
    requires org.junit.jupiter.api;
}
// docs: end
